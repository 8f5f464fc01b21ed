package dev.hypha.observability;

/// Decides which executions of a function are timed: one in every period. The period is 1, until executions are so
/// frequent that reading the clock would be a considerable part of their cost. Then it is the power of two, up to
/// [#MAX], that keeps the timed executions below [#TIMED_PER_SECOND] a second. After a pause all executions are timed
/// again.
///
/// Any thread may use it. Threads may overwrite each other's changes, which only delays a change of the period.
final class TimingPeriod {
    /// The longest period.
    static final int MAX = 64;
    /// The number of timed executions a second above which the period grows.
    static final int TIMED_PER_SECOND = 10_000;
    /// The number of executions that are timed before the period grows.
    static final int WINDOW = 256;
    /// The time without a timed execution after which the period is 1 again.
    static final long PAUSE_NANOS = 10_000_000;

    private static final long WINDOW_NANOS = WINDOW * 1_000_000_000L / TIMED_PER_SECOND;

    private volatile int executions = 1;
    private int timedInWindow;
    private long windowStartNanos;
    private long lastNanos;

    /// The current period.
    ///
    /// @return a power of two
    int executions() {
        return executions;
    }

    /// Records that an execution was timed.
    ///
    /// @param nowNanos the time of any steady clock, which must be the same one for every call
    void timed(long nowNanos) {
        boolean paused = nowNanos - lastNanos > PAUSE_NANOS;
        lastNanos = nowNanos;
        if (paused) {
            executions = 1;
        }
        if (paused || timedInWindow == 0) {
            timedInWindow = 0;
            windowStartNanos = nowNanos;
        }
        timedInWindow++;
        if (timedInWindow > WINDOW) {
            timedInWindow = 0;
            long took = Math.max(1, nowNanos - windowStartNanos);
            if (took < WINDOW_NANOS) {
                long excess = Math.min(MAX, WINDOW_NANOS / took);
                executions = (int) Math.min(MAX, 2L * executions * Long.highestOneBit(excess));
            }
        }
    }
}
