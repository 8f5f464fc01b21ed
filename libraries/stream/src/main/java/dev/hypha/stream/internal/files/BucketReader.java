package dev.hypha.stream.internal.files;

import dev.hypha.spi.internal.ObjectStore;
import dev.hypha.spi.internal.StoredObject;
import dev.hypha.stream.internal.files.BucketMail.Hint;
import dev.hypha.stream.spi.Emitter;
import dev.hypha.stream.spi.Source;
import dev.hypha.stream.spi.Source.Supply;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// One worker's share of the objects of a source.
///
/// Only the first worker lists them, and mails each its share, part by part. In the round after the last part, all
/// workers tell each other which objects have gone. Only then are the new ones read, as some may be those under new
/// keys.
public final class BucketReader<T> implements Source.Reader<T> {
    /// The kind of the sources whose positions are [ObjectMark]s.
    public static final String SOURCE_KIND = "objects";

    /// A worker looks for the new keys of so many objects that have gone at once.
    private static final int MOVED_MAX = 50_000;

    /// How the id of [Unread] begins, and how it began in the fourth release.
    private static final List<String> UNREAD_IDS = List.of("unread ", "waiting ");

    /// Holds event time back for the objects that are not open, and for all of a backlog.
    private record Unread<T>(String id, String name, long time) implements Source.Partition<T>, TimedPartition {
        @Override
        public Supply read(Emitter<T> out) {
            return Supply.UNAVAILABLE;
        }

        @Override
        public long reach(long known) {
            return time;
        }
    }

    private final BucketInput input;
    private final ObjectDecoder.Shared shared;
    private final Source.Context<T> context;
    private final ObjectMarks marks = new ObjectMarks();
    private final OpenObjects<T> objects;
    private final MovedObjects moved;

    /// The objects that the current listing has brought.
    private final Deque<WaitingObject> arrivals = new ArrayDeque<>();

    /// The keys of objects that have gone, until the other workers are told.
    private final Set<Long> gone = new HashSet<>();

    private @Nullable BucketListing listing;

    /// False if a reader of the application wraps this one. Each worker then lists for itself.
    private boolean hasMail;

    private boolean hasListed;
    private boolean awaitsGone;
    private boolean startsWithBacklog;

    /// Whether the other workers are yet to hear of [#heapIsShort].
    private boolean isShortOfHeap;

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
        this.context = context;
        this.moved = new MovedObjects(shared.warnings());
        ExecutorService threads = Executors.newCachedThreadPool(
                Thread.ofPlatform().daemon().name("stream-object-", 0).factory());
        this.objects = new OpenObjects<>(
                input,
                new ObjectRows.Pool<>(shared, threads, newFormat, new ConcurrentLinkedQueue<>()),
                marks,
                context.silence());
        context.positions()
                .forEach(position -> ObjectMark.read(position, mark -> {
                    if (context.owns(mark.key())) {
                        objects.restore(mark);
                    }
                }));
    }

    /// Makes windows wait for all events of a backlog. Called before the first round, if the events have times.
    ///
    /// @param storedIds the partitions that the workers had at the checkpoint. They show whether a backlog was
    ///     being read, whose rest may be too short to be recognized
    public void timedBy(EventTimes times, Set<String> storedIds) {
        objects.timedBy(times);
        startsWithBacklog =
                storedIds.stream().anyMatch(id -> UNREAD_IDS.stream().anyMatch(id::startsWith));
    }

    /// Learns the time that the slowest partition of the job has reached. Called before each round.
    public void reach(long time) {
        objects.reach(time);
    }

    /// Learns that this worker's state fills its heap. Any worker's backlog may be the cause, so all are told.
    public void heapIsShort() {
        isShortOfHeap = true;
    }

    /// What this worker sends to each in a round.
    public List<byte[]> send() {
        hasMail = true;
        return mail();
    }

    private List<byte[]> mail() {
        BucketListing.Part part = listing == null || awaitsGone ? BucketListing.Part.NONE : listing.take();
        List<ObjectMark> closed = gone.stream()
                .filter(key -> !objects.isOpen(key))
                .flatMap(key -> marks.get(key).stream())
                .toList();
        gone.removeIf(key -> !objects.isOpen(key));
        Set<Hint> hints = EnumSet.noneOf(Hint.class);
        // A worker of the fourth release would take any earlier mail for its first listing.
        if (isShortOfHeap && hasListed) {
            isShortOfHeap = false;
            hints.add(Hint.SHORT_OF_HEAP);
        }
        // So what counts of an export does not depend on the number of workers.
        if (!hasListed && part.isLast() && part.listed() > OpenObjects.OPEN_MAX) {
            hints.add(Hint.LONG_LISTING);
        }
        return IntStream.range(0, context.workers())
                .mapToObj(worker -> new BucketMail(
                                part.shares().getOrDefault(worker, List.of()),
                                part.isLast(),
                                closed,
                                !gone.isEmpty(),
                                hints)
                        .bytes(input.path().bucket()))
                .toList();
    }

    /// Takes what all workers have sent to this one in a round.
    public void receive(List<byte[]> sent) {
        List<BucketMail> all = sent.stream()
                .filter(each -> each.length > 0)
                .map(BucketMail::read)
                .toList();
        all.forEach(each -> each.gone().forEach(moved::add));
        if (awaitsGone && all.stream().noneMatch(BucketMail::hasMoreGone)) {
            awaitsGone = false;
            while (!arrivals.isEmpty()) {
                admit(arrivals.remove());
            }
            moved.nextListing();
            if (startsWithBacklog) {
                startsWithBacklog = false;
                objects.beginBacklog();
            }
        }
        startsWithBacklog |= all.stream().anyMatch(each -> each.hints().contains(Hint.LONG_LISTING));
        if (all.stream().anyMatch(each -> each.hints().contains(Hint.SHORT_OF_HEAP))) {
            objects.saveHeap();
        }
        for (BucketMail mail : all) {
            mail.objects().stream()
                    .filter(marks::take)
                    .forEach(each -> arrivals.add(WaitingObject.of(input.path(), each, !hasListed)));
            if (mail.endsListing()) {
                endListing();
            }
        }
    }

    private void admit(WaitingObject arrival) {
        if (!moved.isEmpty()) {
            StoredObject object = arrival.object(input.path());
            Optional<ObjectMark> earlier = marks.get(ObjectMark.keyOf(object.path()))
                    .filter(own -> !own.isBegun())
                    .flatMap(_ -> moved.markOf(object));
            earlier.ifPresent(marks::put);
            if (earlier.isPresent() && earlier.get().isRead()) {
                marks.release(earlier.get().key());
                return;
            }
        }
        objects.backlog.add(arrival);
    }

    private void endListing() {
        long hour = TimeUnit.MILLISECONDS.toHours(System.currentTimeMillis());
        marks.age(hour, mark -> {
            // A recovery may have come between the loss of the old key and the arrival of the new one.
            boolean isNews = mark.goneSince() == 0 || (!hasListed && mark.goneSince() >= hour - 1);
            if (isNews
                    && (mark.isBegun() || objects.isOpen(mark.key()))
                    && shared.settings().knowsCopies()
                    && gone.size() < MOVED_MAX) {
                gone.add(mark.key());
            }
            if (mark.goneSince() == 0 && !mark.isRead() && !hasListed) {
                shared.warnings()
                        .warn("an object of " + input.path() + " was removed; any lines after byte " + mark.offset()
                                + " were not read");
            }
        });
        if (gone.size() == MOVED_MAX && !arrivals.isEmpty()) {
            shared.warnings()
                    .warn("over " + MOVED_MAX + " objects of " + input.path()
                            + " have gone at once; if they were moved within it, some are read again");
        }
        hasListed = true;
        awaitsGone = true;
    }

    @Override
    public List<Source.Partition<T>> partitions() {
        if (listing == null && (context.worker() == 0 || !hasMail)) {
            listing = new BucketListing(
                    shared, input, context.workers(), new ObjectTwins(shared, hasMail || context.workers() == 1));
        }
        if (!hasMail) {
            receive(List.of(mail().get(context.worker())));
        }
        List<Source.Partition<T>> all = objects.rotate();
        long time = listingDelay().isPresent() ? Long.MIN_VALUE : objects.time();
        delay().ifPresent(why -> all.addFirst(
                new Unread<>(UNREAD_IDS.getFirst() + context.worker(), input.path() + " (" + why + ")", time)));
        return all;
    }

    private Optional<String> listingDelay() {
        return Optional.ofNullable(listing)
                .flatMap(BucketListing::trouble)
                .or(() -> Optional.of("it is being listed")
                        .filter(_ -> !hasListed || (awaitsGone && !arrivals.isEmpty())));
    }

    private Optional<String> delay() {
        return listingDelay().or(objects::delay);
    }

    @Override
    public boolean isComplete() {
        return !shared.settings().follows() && delay().isEmpty();
    }

    @Override
    public byte[] position() {
        objects.updateMarks();
        return marks.position();
    }

    @Override
    public void close() {
        objects.close();
        if (listing != null) {
            listing.close();
        }
    }
}
