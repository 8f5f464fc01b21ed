package dev.hypha.stream.internal.files;

import dev.hypha.spi.internal.Thresholds;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/// The objects that wait for a worker, and their order.
///
/// Keys say nothing sure about times. So an object that has not been scanned may have any time, and goes first. The
/// others wait by their earliest times. Not thread safe.
final class ObjectBacklog {
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(4);

    /// So many events may come from objects that begin after the job's event time. They all stay in open windows.
    private static final long AHEAD_MAX = Thresholds.of(250_000, 100);

    /// If event time stands for longer than the default silence, waiting for it may never end.
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(45);

    private final Deque<WaitingObject> unscanned = new ArrayDeque<>();
    private final Queue<WaitingObject> scanned =
            new PriorityQueue<>(Comparator.comparingLong(each -> each.times().earliest()));
    private final Deque<WaitingObject> failed = new ArrayDeque<>();

    /// The events of the objects that were read ahead, by the times at which these begin.
    private final NavigableMap<Long, Long> ahead = new TreeMap<>();

    private long unscannedBytes;
    private long eventsAhead;
    private long reached = Long.MIN_VALUE;
    private long movedNanos = System.nanoTime();
    private String trouble = "";

    void add(WaitingObject object) {
        if (scanned.isEmpty()) {
            movedNanos = System.nanoTime();
        }
        (object.isScanned() ? scanned : unscanned).add(object);
        unscannedBytes += object.isScanned() ? 0 : object.size();
    }

    /// Lets other objects go first.
    void addFailed(WaitingObject object, String reason) {
        failed.add(object.failed());
        trouble = reason;
    }

    void finished(WaitingObject object, long events) {
        if (object.times().earliest() > reached) {
            ahead.merge(object.times().earliest(), events, Long::sum);
            eventsAhead += events;
        }
    }

    /// Learns the time that the slowest partition of the job has reached.
    void reach(long time) {
        if (time > reached || !unscanned.isEmpty()) {
            movedNanos = System.nanoTime();
        }
        reached = time;
        while (!ahead.isEmpty() && ahead.firstKey() <= time) {
            eventsAhead -= ahead.pollFirstEntry().getValue();
        }
    }

    /// @param keepsPace whether objects wait for event time, so that few windows are open
    Optional<WaitingObject> next(boolean keepsPace) {
        long now = System.nanoTime();
        if (!unscanned.isEmpty()) {
            unscannedBytes -= unscanned.element().size();
            return Optional.of(unscanned.remove());
        }
        boolean isScannedDue = !scanned.isEmpty()
                && (!keepsPace
                        || eventsAhead < AHEAD_MAX
                        || scanned.element().times().earliest() <= reached
                        || now - movedNanos > PATIENCE_NANOS);
        if (isScannedDue) {
            return Optional.of(scanned.remove());
        }
        return !failed.isEmpty() && now - failed.element().sinceNanos() > RETRY_NANOS
                ? Optional.of(failed.remove())
                : Optional.empty();
    }

    int size() {
        return unscanned.size() + scanned.size() + failed.size();
    }

    /// The size of the objects that have not been scanned, without those that have failed.
    long unscannedBytes() {
        return unscannedBytes;
    }

    /// The earliest time that an event of the objects may have.
    long time() {
        if (size() == 0) {
            return Long.MAX_VALUE;
        }
        return unscanned.isEmpty() && failed.isEmpty()
                ? scanned.element().times().earliest()
                : Long.MIN_VALUE;
    }

    Optional<String> delay() {
        return size() == 0
                ? Optional.empty()
                : Optional.of(failed.isEmpty() ? size() + " objects wait for their turn" : trouble);
    }
}
