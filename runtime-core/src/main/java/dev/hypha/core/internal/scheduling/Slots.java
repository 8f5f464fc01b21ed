package dev.hypha.core.internal.scheduling;

import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;

/// Counts the calls that run on a node, up to its `concurrency`. Thread-safe, and without locks: a slot is all that a
/// quick call needs, and costs it one compare-and-set.
///
/// The [CallQueue] says that it wants a slot before it looks for the last time, and a thread that gives a slot back
/// reads that afterwards. So one of them starts the waiting call.
public final class Slots {
    // Taken and returned slots are counted on separate cache lines, because different CPUs usually change them.
    private static final int COUNTERS = 48;
    private static final int TAKEN = 16;
    private static final int RETURNED = 32;

    /// The last known value of [#RETURNED], which is read again only if this leaves no free slot.
    private static final int RETURNED_SEEN = TAKEN + 1;

    private final int limit;
    private final AtomicLongArray counters = new AtomicLongArray(COUNTERS);
    private final LongAdder takenAgain = new LongAdder();
    private volatile boolean isWanted;

    public Slots(int limit) {
        this.limit = limit;
    }

    /// Takes a slot for a new call, unless none is free or the queue wants one.
    public boolean tryTake() {
        return !isWanted && take(limit);
    }

    /// Takes a slot for the queue. If there is none, the next ones are kept for it until [#wantNone].
    ///
    /// @param claimed how many must stay free for earlier calls
    public boolean takeOrWant(long claimed) {
        if (take(limit - claimed)) {
            return true;
        }
        isWanted = true;
        return take(limit - claimed);
    }

    void wantNone() {
        if (isWanted) {
            isWanted = false;
        }
    }

    private boolean take(long most) {
        while (true) {
            long taken = counters.get(TAKEN);
            if (taken - counters.getOpaque(RETURNED_SEEN) >= most) {
                long returned = counters.get(RETURNED);
                if (taken - returned >= most) {
                    return false;
                }
                counters.setOpaque(RETURNED_SEEN, returned);
            }
            if (counters.compareAndSet(TAKEN, taken, taken + 1)) {
                return true;
            }
        }
    }

    /// Gives a slot back, and returns whether the queue wants it, so that this thread must advance the queue.
    public boolean giveBack() {
        counters.incrementAndGet(RETURNED);
        return isWanted;
    }

    /// Gives back the slot of a call that has not begun.
    void giveBackUnused() {
        giveBack();
        takenAgain.increment();
    }

    /// Takes a slot that was lent out, even if this exceeds the limit.
    public void takeAgain() {
        takenAgain.increment();
        counters.incrementAndGet(TAKEN);
    }

    public int limit() {
        return limit;
    }

    public int taken() {
        long returned = counters.get(RETURNED); // read first, so that it is never more than the taken slots
        return (int) (counters.get(TAKEN) - returned);
    }

    /// The number of slots that new calls could take.
    public int free() {
        return isWanted ? 0 : Math.max(0, limit - taken());
    }

    /// The number of calls that have had a slot so far.
    public long admitted() {
        return counters.get(TAKEN) - takenAgain.sum();
    }
}
