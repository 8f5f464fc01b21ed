package dev.hypha.core.internal.scheduling;

import static java.util.concurrent.TimeUnit.SECONDS;

/// The lowest recent estimate of how many calls the heap holds. Parents may be largest just before they end, and the
/// room that they leave is then no room for more of them. Not thread-safe.
final class LeastFitting {
    /// A low estimate may also come from garbage, and must not hold for as long as a parent that runs for hours.
    private static final long KEPT_MAX_NANOS = SECONDS.toNanos(10);

    private int least = Integer.MAX_VALUE;
    private long sinceNanos;

    /// Lowers an estimate to the least one within the time of a call.
    LimitPeriod.Heap lower(LimitPeriod.Heap heap, long callNanos, long now) {
        if (heap.fitting() <= least || now - sinceNanos > Math.min(callNanos, KEPT_MAX_NANOS)) {
            least = heap.fitting();
            sinceNanos = now;
            return heap;
        }
        return new LimitPeriod.Heap(least, Math.min(least, heap.settled()), heap.sure(), heap.seen(), 0);
    }
}
