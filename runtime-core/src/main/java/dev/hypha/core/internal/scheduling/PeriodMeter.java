package dev.hypha.core.internal.scheduling;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

/// Measures the present period of a [ConcurrencyLimit], tick by tick. Guarded by that limit.
final class PeriodMeter {
    private static final long PERIOD_NANOS = MILLISECONDS.toNanos(100);
    private static final int AVERAGED_TICKS = 16;
    private static final long LULL_NANOS = MILLISECONDS.toNanos(500);

    private long sinceNanos;
    private long lastTickNanos;
    private int peak;
    private boolean hadArrivals;
    private boolean hadProcessor;
    private boolean computed;
    private long computingUntilNanos;

    /// The ticks at which children of the calls waited in the queue, less those at which none did.
    private int childrenWaiting;

    /// It spans several periods.
    private double idleShare;

    /// Goes on after a time without ticks.
    void resume(long now) {
        sinceNanos = lastTickNanos = computingUntilNanos = now;
    }

    void beginPeriod(int begun, long now) {
        sinceNanos = now;
        peak = begun;
        hadArrivals = hadProcessor = computed = false;
        childrenWaiting = 0;
    }

    /// Notes a call that starts without having waited.
    void arrived() {
        hadArrivals = true;
    }

    void began(int begun) {
        peak = Math.max(peak, begun);
    }

    void tick(FunctionProfile function, int processors, boolean isAtLimit, long now) {
        function.countCrowding(now - lastTickNanos, processors);
        lastTickNanos = now;
        computed |= function.load > 0;
        computingUntilNanos = function.load > 0 ? now + LULL_NANOS : computingUntilNanos;
        hadProcessor |= function.load < processors * Usage.PROCESSOR;
        if (isAtLimit) {
            idleShare += (Math.max(0, 1 - (double) function.active / processors) - idleShare) / AVERAGED_TICKS;
        }
    }

    void noteChildren(boolean wait) {
        childrenWaiting += wait ? 1 : -1;
    }

    boolean childrenWaited() {
        return childrenWaiting > 0;
    }

    boolean isOver(long now) {
        return now - sinceNanos >= PERIOD_NANOS;
    }

    long sinceNanos() {
        return sinceNanos;
    }

    /// The most calls that have run at once.
    int peak() {
        return peak;
    }

    boolean hasLatelyComputed(long now) {
        return now - computingUntilNanos < 0;
    }

    boolean hadArrivals() {
        return hadArrivals;
    }

    boolean hadProcessor() {
        return hadProcessor;
    }

    LimitPeriod.Load load(Readings.Programs programs) {
        return new LimitPeriod.Load(hadProcessor, computed ? idleShare : 1, childrenWaited(), programs);
    }
}
