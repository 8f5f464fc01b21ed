package dev.hypha.stream.internal.files;

import dev.hypha.spi.internal.Thresholds;
import java.time.Duration;

/// Decides when the objects of a backlog are scanned for their times, so that windows can close while it is read.
///
/// This changes no result, only the cost: without scans all windows stay open, and with them objects are read twice.
/// So a backlog is scanned if its windows threaten the heap, if the user has declared that the first rows are enough,
/// or if results have waited for long and the scan costs next to nothing. Not thread safe.
final class ScanPolicy {
    /// Results have waited for long when so many events have been read while event time stood still.
    private static final long HELD_EVENTS = Thresholds.of(100_000, 500);

    private static final long CHEAP_BYTES = 16 << 20;
    private static final Duration NOTABLE_WAIT = Duration.ofMinutes(5);

    private final BucketInput input;
    private final EventTimes times;
    private final Warnings warnings;
    private final boolean follows;
    private long reached = Long.MIN_VALUE;
    private long eventsAtMove;
    private long movedNanos = System.nanoTime();

    /// Objects that were listed before this time are scanned.
    private long requestedNanos = System.nanoTime();

    /// How many objects are still to be read of those that have waited when the heap became short. Later ones are read
    /// once again, as a job that reads all twice might never catch up.
    private int owed;

    private boolean hasWarnedOfHeap;
    private boolean hasWarnedOfWait;

    ScanPolicy(BucketInput input, EventTimes times, ObjectDecoder.Shared shared) {
        this.input = input;
        this.times = times;
        this.warnings = shared.warnings();
        this.follows = shared.settings().follows();
    }

    EventTimes times() {
        return times;
    }

    boolean isSorted() {
        return input.isSorted().orElse(false);
    }

    /// Whether the user has declared that any object may have any time, so that even a single one is a backlog.
    boolean isUnsorted() {
        return !input.isSorted().orElse(true);
    }

    /// Takes the state of a round.
    ///
    /// @param time that the slowest partition of the job has reached
    /// @param events that this worker has read so far
    /// @param unscannedBytes of the backlog's objects that wait or are open
    void update(long time, long events, long unscannedBytes) {
        long now = System.nanoTime();
        // In a job that follows its input, the objects that have been read hold windows for a while anyway.
        boolean haveWaited = events - eventsAtMove >= HELD_EVENTS
                && (!follows || now - movedNanos > RecentObjects.SHORT_HOLD.toNanos());
        if (time > reached || unscannedBytes == 0 || input.isSorted().isPresent()) {
            reached = Math.max(reached, time);
            eventsAtMove = events;
            movedNanos = now;
        } else if (haveWaited && unscannedBytes <= CHEAP_BYTES && times.isFirstStep()) {
            eventsAtMove = events;
            requestedNanos = now;
        } else if (follows && !hasWarnedOfWait && now - movedNanos > NOTABLE_WAIT.toNanos()) {
            hasWarnedOfWait = true;
            warnings.warn(
                    "windows have waited for " + NOTABLE_WAIT.toMinutes() + " minutes, as the unread objects of "
                            + input.path()
                            + " may have events of any time. If the rows of each object are in the order of"
                            + " their times, set the source's option 'sorted' to yes, and windows close while the job catches up");
        }
    }

    /// Learns that the state of some worker has grown by a large share of its heap while event time stood still.
    ///
    /// @param objects of this worker's backlog
    void saveHeap(int objects) {
        if (objects == 0 || input.isSorted().isPresent()) {
            return;
        }
        boolean mayScan = times.areRepeatable();
        owed = mayScan ? objects : 0;
        if (hasWarnedOfHeap) {
            return;
        }
        hasWarnedOfHeap = true;
        if (!mayScan) {
            warnings.warn(
                    "open windows are filling the heap, but the objects of " + input.path()
                            + " cannot be scanned for their times, as the steps before timedBy do not give the same events twice."
                            + " If the rows of each object are in the order of their times, set the source's option 'sorted' to yes");
        } else {
            warnings.warn("open windows are filling the heap, so " + objects + " objects of " + input.path()
                    + " are read twice, first to learn their times"
                    + (times.isFirstStep() ? "" : "; the steps before timedBy also run twice")
                    + ". To avoid that, set the source's option 'sorted': to yes if the rows of each object are in the"
                    + " order of their times, or else to no");
        }
    }

    /// Whether an object of the backlog is to be scanned before it is read.
    boolean wantsScanOf(WaitingObject object) {
        return !object.isScanned() && (keepsWindowsFew() || object.sinceNanos() - requestedNanos < 0);
    }

    /// Whether the backlog is read no faster than its windows close.
    boolean keepsWindowsFew() {
        return isSorted() || owed > 0;
    }

    /// Counts an object that has been read to its end.
    void finished() {
        owed = Math.max(0, owed - 1);
    }
}
