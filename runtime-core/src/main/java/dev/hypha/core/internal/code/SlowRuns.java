package dev.hypha.core.internal.code;

import java.util.concurrent.TimeUnit;

/// Counts the runs of one non-blocking function that held an event loop for too long, and decides whether there are
/// too many.
///
/// The decision depends on the share of time that they took, not only on their number: garbage collection or a busy
/// machine makes single runs of any function slow. A few runs that take seconds count as much as many short ones.
/// Not thread-safe.
final class SlowRuns {
    static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(10);
    /// A twentieth of the window.
    static final long HELD_MAX_NANOS = WINDOW_NANOS / 20;

    private static final int RUNS_MIN = 5;
    /// This number of runs of at least [#LONG_RUN_NANOS] counts as much as [#RUNS_MIN] short ones.
    private static final int LONG_RUNS_MIN = 2;
    private static final long LONG_RUN_NANOS = TimeUnit.SECONDS.toNanos(1);

    private int runs;
    private int longRuns;
    private long heldNanos;
    private long firstEndNanos;

    /// Records a slow run.
    ///
    /// @param nanos how long it took
    /// @param now when it ended, by `System.nanoTime()`
    /// @return whether the function must run on virtual threads from now on
    boolean add(long nanos, long now) {
        if (runs == 0 || now - nanos - firstEndNanos > WINDOW_NANOS) {
            firstEndNanos = now;
            runs = 0;
            longRuns = 0;
            heldNanos = 0;
        }
        runs++;
        heldNanos += nanos;
        if (nanos >= LONG_RUN_NANOS) {
            longRuns++;
        }
        return longRuns >= LONG_RUNS_MIN || (runs >= RUNS_MIN && heldNanos >= HELD_MAX_NANOS);
    }

    int runs() {
        return runs;
    }

    long heldMillis() {
        return TimeUnit.NANOSECONDS.toMillis(heldNanos);
    }
}
