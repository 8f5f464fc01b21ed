package dev.hypha.core.internal.caller;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/// How long the last successful calls of a function have run, and from when on a call is slow. Not thread safe.
public final class RunTimes {
    private static final int CALLS_MIN = 3;
    private static final int CALLS_KEPT = 128;
    private static final int TIMES_MEDIAN = 3;

    /// A node may take so long to report that a call only waits.
    private static final long SLOW_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(100);

    private final long[] nanos = new long[CALLS_KEPT];
    private long count;

    public void add(long runNanos) {
        nanos[(int) (count++ % CALLS_KEPT)] = runNanos;
    }

    /// The time after which a call is slow; endless until enough calls have succeeded.
    public long slowNanos() {
        if (count < CALLS_MIN) {
            return Long.MAX_VALUE;
        }
        long[] sorted = Arrays.copyOf(nanos, (int) Math.min(count, CALLS_KEPT));
        Arrays.sort(sorted);
        return Math.max(SLOW_NANOS_MIN, TIMES_MEDIAN * sorted[sorted.length / 2]);
    }
}
