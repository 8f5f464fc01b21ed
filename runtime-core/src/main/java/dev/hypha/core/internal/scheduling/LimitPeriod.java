package dev.hypha.core.internal.scheduling;

import java.util.OptionalInt;

/// What a [ConcurrencyLimit] has observed in one period. The [LimitRule]s decide by this and the [LimitState] alone.
///
/// @param limit the present one
/// @param processors those of the node
record LimitPeriod(int limit, int processors, Calls calls, Load load, Heap heap, Times times) {
    /// The calls that have a turn.
    ///
    /// @param peak the most that have run at once
    /// @param waitBelowLimit whether others have waited although the limit was not reached
    /// @param haveEnded whether one has ended since they began to pile up
    /// @param keepEnding whether one has ended in the last second. Else they may be long jobs that run side by side
    /// @param loadClasses whether they compute, and one is loading classes before any has ended
    /// @param areFirstParents whether none has ended, and they may yet grow by what their children return
    record Calls(
            boolean arePooled,
            boolean areRecursive,
            int running,
            int begun,
            int peak,
            boolean waitBelowLimit,
            boolean haveEnded,
            boolean keepEnding,
            boolean loadClasses,
            boolean areFirstParents) {
        /// In a new JVM one call loads a library while the others wait for it, and none has allocated what it needs.
        boolean areUnderWay() {
            return 2 * begun > running && !loadClasses;
        }
    }

    /// What the calls take of the machine.
    ///
    /// @param hadProcessor whether they have left a processor at some moment
    /// @param idleShare the part of the processors that they have recently left unused at the limit; 1 if they have
    ///     not computed
    /// @param childrenWaited whether their descendants have mostly waited in the queue
    record Load(boolean hadProcessor, double idleShare, boolean childrenWaited, Readings.Programs programs) {}

    /// How many calls the heap holds, by the [HeapShare].
    ///
    /// @param settled the same, if those that have just started are not counted as proof
    /// @param sure the same, if none of the new objects is garbage
    /// @param seen the most that have run at once
    /// @param trial how many more a [HeapTrial] needs; 0 unless one is due
    record Heap(int fitting, int settled, int sure, int seen, int trial) {}

    /// What the [CallTimes] show.
    ///
    /// @param wanted the limit for the next round; empty unless the calls are slow
    /// @param supported the most calls that the ended ones speak for, while more ends are expected
    /// @param onlyWait whether more calls have taken no longer, or none has ended in the first half second
    record Times(OptionalInt wanted, int supported, boolean onlyWait, long recentNanos) {}

    boolean isReached() {
        return Math.max(calls.peak, calls.running) >= limit;
    }

    /// Lowers a limit that is not in use, because the heap may show a growth late.
    int withinHeap(int wanted) {
        return calls.waitBelowLimit
                ? Math.min(wanted, Math.max(Math.max(processors, heap.seen), heap.fitting))
                : wanted;
    }

    /// Lowers a raised limit to what the heap and the times support.
    int supportedOf(long wanted) {
        return (int) Math.min(wanted, Math.min(heap.settled, times.supported));
    }
}
