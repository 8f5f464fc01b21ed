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
/// Keys say nothing sure about times. So each object of a backlog is first read up to an event, and then waits by that
/// time. The earliest of these holds event time back, just as if all were open, and windows close while the rest is
/// read. Not thread safe.
final class ObjectBacklog {
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(4);

    /// So many events may come from objects that begin after the job's event time. They all stay in open windows.
    private static final long AHEAD_MAX = Thresholds.of(250_000, 100);

    /// If event time stands for longer than the default silence, waiting for it may never end.
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(45);

    private final Deque<WaitingObject> untimed = new ArrayDeque<>();
    private final Queue<WaitingObject> timed = new PriorityQueue<>(Comparator.comparingLong(WaitingObject::time));
    private final Deque<WaitingObject> failed = new ArrayDeque<>();

    /// The events of the objects that were read ahead, by the times at which these begin.
    private final NavigableMap<Long, Long> ahead = new TreeMap<>();

    private long eventsAhead;
    private long reached = Long.MIN_VALUE;
    private long movedNanos = System.nanoTime();
    private String trouble = "";

    void add(WaitingObject object) {
        if (timed.isEmpty()) {
            movedNanos = System.nanoTime();
        }
        (object.isTimed() ? timed : untimed).add(object);
    }

    /// Lets other objects go first.
    void addFailed(WaitingObject object, String reason) {
        failed.add(new WaitingObject(object.bytes(), object.time(), System.nanoTime(), object.isOld()));
        trouble = reason;
    }

    void finished(WaitingObject object, long events) {
        if (object.time() > reached) {
            ahead.merge(object.time(), events, Long::sum);
            eventsAhead += events;
        }
    }

    /// Learns the time that the slowest partition of the job has reached.
    void reach(long time) {
        if (time > reached || !untimed.isEmpty()) {
            movedNanos = System.nanoTime();
        }
        reached = time;
        while (!ahead.isEmpty() && ahead.firstKey() <= time) {
            eventsAhead -= ahead.pollFirstEntry().getValue();
        }
    }

    /// @param heldAt where this worker holds event time until it opens another object
    Optional<WaitingObject> next(long heldAt) {
        long now = System.nanoTime();
        if (!untimed.isEmpty()) {
            return Optional.of(untimed.remove());
        }
        boolean isTimedDue = !timed.isEmpty()
                && (eventsAhead < AHEAD_MAX
                        || Math.min(heldAt, timed.element().time()) <= reached
                        || now - movedNanos > PATIENCE_NANOS);
        if (isTimedDue) {
            return Optional.of(timed.remove());
        }
        return !failed.isEmpty() && now - failed.element().sinceNanos() > RETRY_NANOS
                ? Optional.of(failed.remove())
                : Optional.empty();
    }

    int size() {
        return untimed.size() + timed.size() + failed.size();
    }

    /// The earliest time of the objects.
    long time() {
        if (size() == 0) {
            return Long.MAX_VALUE;
        }
        return untimed.isEmpty() && failed.isEmpty() ? timed.element().time() : Long.MIN_VALUE;
    }

    Optional<String> delay() {
        return size() == 0
                ? Optional.empty()
                : Optional.of(failed.isEmpty() ? size() + " objects wait for their turn" : trouble);
    }
}
