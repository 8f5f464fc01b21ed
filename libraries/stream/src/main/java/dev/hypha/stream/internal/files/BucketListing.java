package dev.hypha.stream.internal.files;

import dev.hypha.spi.internal.BackgroundLoop;
import dev.hypha.spi.internal.ObjectStore;
import dev.hypha.spi.internal.ObjectStoreException;
import dev.hypha.spi.internal.StoredObject;
import dev.hypha.spi.internal.Thresholds;
import dev.hypha.text.internal.FileChoice;
import dev.hypha.text.internal.TableLogs;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/// Lists the objects of a source in the background, once in each period, and divides them among the workers. It waits
/// until a part is taken, so that it never holds a whole listing.
final class BucketListing implements AutoCloseable {
    private static final Duration RETRY = Duration.ofSeconds(1);
    private static final int PART_OBJECTS = Thresholds.of(5000, 3);

    /// Some objects, by their workers.
    ///
    /// @param listed the number of objects in this part and those before it
    record Part(Map<Integer, List<StoredObject>> shares, boolean isLast, int listed) {
        static final Part NONE = new Part(Map.of(), false, 0);
    }

    private final ObjectDecoder.Shared shared;
    private final BucketInput input;
    private final FileChoice choice;
    private final int workers;
    private final ObjectTwins twins;
    private final BackgroundLoop loop;
    private final BlockingQueue<Part> parts = new ArrayBlockingQueue<>(1);
    private volatile Optional<String> trouble = Optional.empty();
    private Map<Integer, List<StoredObject>> shares = new HashMap<>();
    private int count;
    private boolean hasListed;
    private boolean hasNamedSubfolder;

    BucketListing(ObjectDecoder.Shared shared, BucketInput input, int workers, ObjectTwins twins) {
        this.shared = shared;
        this.input = input;
        this.choice = shared.settings().choice();
        this.workers = workers;
        this.twins = twins;
        this.loop = new BackgroundLoop("stream-listing", this::list).start();
    }

    private Duration list() {
        try {
            shares.clear();
            count = 0;
            twins.begin();
            TableLogs logs = new TableLogs(input.path().toString());
            var _ = choice.list(shared.store(), input.path(), logs, this::add);
            if (!hasListed) {
                shared.warnings().warnOf(logs);
                if (count == 0) {
                    shared.warnings()
                            .warn(input.path() + " has no objects to read"
                                    + (shared.settings().follows() ? " yet" : "")
                                    + (input.path().key().matches("(?s).*[*?\\[{].*")
                                            ? "; its wildcards count as letters, so move that part into 'pattern'"
                                            : ""));
                }
            }
            hasListed = true;
            twins.end();
            hand(true);
            return shared.settings().follows() ? input.period() : BackgroundLoop.END;
        } catch (IOException e) {
            if (trouble.isEmpty() && !Thread.currentThread().isInterrupted()) {
                shared.warnings().warn("the job keeps waiting for its input: " + e.getMessage());
            }
            trouble = Optional.of(String.valueOf(e.getMessage()));
            return Collections.max(List.of(RETRY, input.period()));
        }
    }

    private void add(StoredObject object) throws IOException {
        if (++count > ObjectStore.LISTED_MAX) {
            throw ObjectStoreException.Kind.REFUSED.because(input.path() + " has more than " + ObjectStore.LISTED_MAX
                    + " objects to read; choose fewer with 'start-at' or 'pattern', or let old objects expire");
        }
        warnOfSubfolder(input.path().relativize(object.path()));
        ObjectMark mark = ObjectMark.atStart(object);
        if (twins.admits(object, mark)) {
            shares.computeIfAbsent(Math.floorMod(mark.key(), workers), _ -> new ArrayList<>())
                    .add(object);
        }
        if (count % PART_OBJECTS == 0) {
            hand(false);
        }
    }

    /// In a folder, the same pattern would reach only subfolders such as `day=2026-03-01`.
    private void warnOfSubfolder(String below) {
        if (!hasNamedSubfolder
                && choice.pattern().isPresent()
                && !shared.settings().namesFolders()
                && !below.matches("([^/=]+=[^/]*/)*[^/]*")) {
            hasNamedSubfolder = true;
            shared.warnings()
                    .warn("in a bucket, " + choice.pattern().get() + " also matches in subfolders, as in "
                            + input.path().resolve(below)
                            + "; set the option 'subfolders' to no to leave them out, or to yes");
        }
    }

    private void hand(boolean isLast) throws IOException {
        try {
            parts.put(new Part(shares, isLast, count));
            shares = new HashMap<>();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the worker has ended");
        }
    }

    Part take() {
        Part part = Objects.requireNonNullElse(parts.poll(), Part.NONE);
        if (part.isLast) {
            trouble = Optional.empty();
        }
        return part;
    }

    /// Why there is no current listing.
    Optional<String> trouble() {
        return trouble;
    }

    @Override
    public void close() {
        loop.close();
    }
}
