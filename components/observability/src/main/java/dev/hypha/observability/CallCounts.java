package dev.hypha.observability;

import java.util.concurrent.atomic.AtomicLongArray;

/// The counts that every call of a function changes. Each thread increments the copy that its id selects, and a reader
/// adds up all copies, so the sums are exact when no call runs.
///
/// Copies are in different lines of memory, because a line that several processors write moves between their caches,
/// which takes longer than the increment. Of each copy there are two parts:
///
/// - one platform thread owns the first part, and increments it without an atomic operation;
/// - all other threads share the second part.
///
/// A [LongAdder] has no owners and returns no previous value. Using one for virtual threads was measured, and is no
/// faster.
final class CallCounts {
    /// Calls that the node has spawned.
    static final int SPAWNED = 0;
    /// Spawned calls that have ended with a result.
    static final int SUCCEEDED = 1;
    /// Executions that have arrived at the node.
    static final int ARRIVED = 2;
    /// Executions that have started.
    static final int STARTED = 3;
    /// Executions that have ended with a result.
    static final int EXECUTED = 4;

    /// The distance between two parts: 128 bytes, because processors also load the neighbour of a line.
    private static final int DISTANCE = 16;
    private static final int COPIES_MAX = 32;
    /// The number of copies, a power of two. With four for each processor, threads that run at the same time rarely
    /// select the same one.
    private static final int COPIES =
            Math.min(COPIES_MAX, Integer.highestOneBit(4 * Runtime.getRuntime().availableProcessors()));

    /// The ids of the threads that own the first parts, 0 for none. An owner is never replaced, as it may be alive.
    private final AtomicLongArray owners = new AtomicLongArray(COPIES);
    /// The first parts, then the second ones, with one distance of unused memory at each end.
    private final AtomicLongArray counts = new AtomicLongArray((2 * COPIES + 1) * DISTANCE);

    /// Increments a count.
    ///
    /// @param count one of the constants
    void increment(int count) {
        long unusedBefore = getAndIncrement(count);
    }

    /// Increments a count.
    ///
    /// @param count one of the constants
    /// @return the previous value of the part that was incremented, not of the sum
    long getAndIncrement(int count) {
        Thread thread = Thread.currentThread();
        int copy = (int) thread.threadId() & (COPIES - 1);
        int own = (copy + 1) * DISTANCE + count;
        if (isOwner(thread, copy)) {
            long before = counts.getPlain(own);
            counts.setRelease(own, before + 1);
            return before;
        }
        return counts.getAndIncrement(own + COPIES * DISTANCE);
    }

    private boolean isOwner(Thread thread, int copy) {
        long owner = owners.getPlain(copy);
        return owner == thread.threadId()
                || (owner == 0 && !thread.isVirtual() && owners.compareAndSet(copy, 0, thread.threadId()));
    }

    /// Adds up the copies of a count.
    ///
    /// @param count one of the constants
    /// @return the sum, which never decreases
    long sum(int count) {
        long sum = 0;
        for (int part = 1; part <= 2 * COPIES; part++) {
            sum += counts.get(part * DISTANCE + count);
        }
        return sum;
    }
}
