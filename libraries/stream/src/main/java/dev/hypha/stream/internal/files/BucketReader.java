package dev.hypha.stream.internal.files;

import dev.hypha.spi.internal.ObjectStore;
import dev.hypha.spi.internal.StoredObject;
import dev.hypha.stream.internal.files.ObjectMark.Stage;
import dev.hypha.stream.spi.Source;
import dev.hypha.stream.spi.Source.Supply;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// One worker's share of the objects of a source. Only the first worker lists them, and mails each its share.
public final class BucketReader<T> implements Source.Reader<T> {
    /// The kind of the sources whose positions are [ObjectMark]s.
    public static final String SOURCE_KIND = "objects";

    private static final int OPEN_MAX = 16;
    private static final int RECENT_MAX = 512;
    private static final int GONE_MAX = 100_000;
    private static final int GONE_HOURS_MAX = 7 * 24;

    /// An object gets no further lines, so not even a program that waits for silent files waits longer for it.
    private static final Duration HOLD_MAX = Duration.ofSeconds(30);

    private record Recent<T>(Placeholder<T> partition, long sinceNanos) {}

    private final BucketInput input;
    private final ObjectDecoder.Shared shared;
    private final Source.Context<T> context;
    private final Supplier<FileFormat<T>> newFormat;
    private final ExecutorService threads = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("stream-object-", 0).factory());

    /// A format serves one thread at a time, and takes long to make.
    private final Deque<FileFormat<T>> freeFormats = new ArrayDeque<>();

    // By the hashes of their keys.
    private final Map<Long, ObjectMark> marks = new HashMap<>();
    private final SequencedMap<Long, StoredObject> waiting = new LinkedHashMap<>();
    private final Map<Long, ObjectCursor<T>> open = new LinkedHashMap<>();
    private final SequencedMap<Long, Recent<T>> recent = new LinkedHashMap<>();

    private @Nullable BucketListing listing;

    /// False if a reader of the application wraps this one. Each worker then lists for itself.
    private boolean hasMail;

    private boolean hasListed;

    public BucketReader(
            BucketInput input,
            FileSettings settings,
            Supplier<FileFormat<T>> newFormat,
            Source.Context<T> context,
            Consumer<String> log)
            throws IOException {
        this.input = input;
        this.shared =
                new ObjectDecoder.Shared(ObjectStore.get(), settings, new Warnings(log, System::currentTimeMillis));
        this.newFormat = newFormat;
        this.context = context;
        context.positions().stream()
                .flatMap(each -> ObjectMark.read(each).stream())
                .filter(each -> context.owns(each.key()))
                .forEach(each -> keep(each, "an object of " + input.path()));
    }

    /// What this worker sends to each in a round; nothing if there is no news.
    public List<byte[]> send() {
        hasMail = true;
        return listing == null ? List.of() : listing.take();
    }

    /// Takes this worker's share of a listing.
    public void receive(byte[] share) {
        Set<Long> missing = new HashSet<>(marks.keySet());
        for (StoredObject object : BucketListing.read(share)) {
            long key = ObjectMark.keyOf(object);
            missing.remove(key);
            ObjectMark mark = marks.computeIfPresent(key, (_, known) -> known.goneSince(0));
            if (object.size() > 0 && !open.containsKey(key) && (mark == null || !mark.isRead() || !mark.isOf(object))) {
                waiting.put(key, object);
            }
        }
        age(missing);
        hasListed = true;
    }

    /// An object that comes back soon is not read again, so a listing that misses some does no harm.
    private void age(Set<Long> missing) {
        long hour = TimeUnit.MILLISECONDS.toHours(System.currentTimeMillis());
        for (long key : missing) {
            ObjectMark mark = Objects.requireNonNull(marks.get(key));
            if (mark.goneSince() == 0) {
                marks.put(key, mark.goneSince(hour));
                if (!mark.isRead() && !hasListed) {
                    shared.warnings()
                            .warn("an object of " + input.path() + " was removed; any lines after byte " + mark.offset()
                                    + " were not read");
                }
            }
        }
        List<ObjectMark> gone = marks.values().stream()
                .filter(each -> each.goneSince() > 0)
                .sorted(Comparator.comparingLong(each -> -each.goneSince()))
                .toList();
        for (int place = 0; place < gone.size(); place++) {
            long hours = hour - gone.get(place).goneSince();
            if (hours > GONE_HOURS_MAX || (place >= GONE_MAX && hours > 1)) {
                marks.remove(gone.get(place).key());
            }
        }
    }

    @Override
    public List<Source.Partition<T>> partitions() {
        if (listing == null && (context.worker() == 0 || !hasMail)) {
            listing = new BucketListing(shared, input, context.workers());
        }
        if (listing != null && !hasMail) {
            listing.take().stream().skip(context.worker()).findFirst().ifPresent(this::receive);
        }
        rotate();
        List<Source.Partition<T>> all = new ArrayList<>();
        delay().ifPresent(why -> all.add(
                new Placeholder<>("waiting " + context.worker(), input.path() + " (" + why + ")", Supply.UNAVAILABLE)));
        all.addAll(open.values());
        recent.values().forEach(each -> all.add(each.partition));
        return all;
    }

    /// Replaces objects that have been read by those that wait.
    private void rotate() {
        for (ObjectCursor<T> cursor : List.copyOf(open.values())) {
            if (cursor.hasEnded()) {
                open.remove(cursor.mark().key());
                freeFormats.push(cursor.format);
                keep(cursor.mark(), cursor.name());
            }
        }
        Duration hold = Collections.min(List.of(context.silence(), HOLD_MAX));
        while (!recent.isEmpty()
                && (recent.size() > RECENT_MAX
                        || Duration.ofNanos(System.nanoTime()
                                                - recent.firstEntry().getValue().sinceNanos)
                                        .compareTo(hold)
                                > 0)) {
            marks.computeIfPresent(recent.pollFirstEntry().getKey(), (_, mark) -> mark.with(Stage.DONE));
        }
        while (open.size() < OPEN_MAX && !waiting.isEmpty()) {
            var next = waiting.pollFirstEntry();
            recent.remove(next.getKey());
            open.put(
                    next.getKey(),
                    new ObjectCursor<>(
                            shared,
                            freeFormats.isEmpty() ? newFormat.get() : freeFormats.pop(),
                            next.getValue(),
                            marks.getOrDefault(next.getKey(), ObjectMark.atStart(next.getValue())),
                            threads));
        }
    }

    private void keep(ObjectMark mark, String name) {
        marks.put(mark.key(), mark);
        if (mark.stage() == Stage.RECENT && shared.settings().follows()) {
            recent.put(
                    mark.key(), new Recent<>(new Placeholder<>(mark.id(), name, Supply.CAUGHT_UP), System.nanoTime()));
        }
    }

    private Optional<String> delay() {
        if (listing != null && listing.trouble().isPresent()) {
            return listing.trouble();
        } else if (!hasListed) {
            return Optional.of("it is being listed");
        }
        return Optional.of(waiting.size() + " objects wait for their turn").filter(_ -> !waiting.isEmpty());
    }

    @Override
    public boolean isComplete() {
        return !shared.settings().follows() && delay().isEmpty();
    }

    @Override
    public byte[] position() {
        open.forEach((key, cursor) -> marks.put(key, cursor.mark()));
        return ObjectMark.write(marks.values());
    }

    @Override
    public void close() {
        threads.shutdownNow();
        if (listing != null) {
            listing.close();
        }
    }
}
