package dev.hypha.transport.internal;

import hypha.shaded.io.netty.channel.SelectStrategy;
import hypha.shaded.io.netty.util.IntSupplier;

/// Decides whether an event loop without work sleeps, or yields and polls again.
///
/// Waking a sleeping thread on another CPU takes longer than a small call, and a loop that keeps polling does not need
/// to be woken. But polling costs processor time, so a loop has a budget for it. The budget grows with work (a loop may
/// poll for twice as long as it worked) and with success (polling that found work costs nothing and adds to the
/// budget). Polling without success is deducted. A loop without budget still polls occasionally, to notice that the
/// load has changed. So a loop without work sleeps, and one with work spends at most a fixed share of its time on
/// polling. Between polls it yields, so that other threads can use the CPU.
///
/// Used by one event loop.
final class Spinning implements SelectStrategy {
    /// `false` lets event loops without work sleep immediately.
    static final String PROPERTY = "hypha.transport.spin";

    private static final boolean ENABLED = !"false".equals(System.getProperty(PROPERTY));
    private static final long EARNED_NANOS_MAX = 2_000_000;
    private static final long EARNED_BY_SUCCESS_NANOS = 100_000;
    private static final long TRIAL_NANOS = 200_000;
    private static final int WAITS_BETWEEN_TRIALS = 32;

    private final LongClock clock;
    private final Runnable yield;
    private long earnedNanos;
    private long allowedNanos;
    private int waits;
    private boolean waiting;
    private long since;

    Spinning() {
        this(System::nanoTime, Spinning::yieldOnce);
    }

    Spinning(LongClock clock, Runnable yield) {
        this.clock = clock;
        this.yield = yield;
        this.since = clock.nanos();
    }

    /// @return the number of ready events; or [#CONTINUE] to call this method again, or [#SELECT] to sleep
    @Override
    public int calculateStrategy(IntSupplier look, boolean hasTasks) throws Exception {
        if (hasTasks || !ENABLED) {
            foundSomething();
            return hasTasks ? look.get() : SELECT;
        }
        int ready = look.get();
        if (ready > 0) {
            foundSomething();
            return ready;
        }
        long now = clock.nanos();
        if (!waiting) {
            waiting = true;
            earn(2 * (now - since));
            since = now;
            allowedNanos = allowance();
        }
        if (now - since < allowedNanos) {
            yield.run();
            return CONTINUE;
        }
        earnedNanos = Math.max(0, earnedNanos - allowedNanos);
        allowedNanos = 0;
        return SELECT;
    }

    private long allowance() {
        if (earnedNanos < TRIAL_NANOS && ++waits > WAITS_BETWEEN_TRIALS) {
            waits = 0;
            return TRIAL_NANOS;
        }
        return earnedNanos;
    }

    private void foundSomething() {
        if (waiting) {
            waiting = false;
            since = clock.nanos();
            if (allowedNanos > 0) {
                earn(EARNED_BY_SUCCESS_NANOS);
            }
        }
    }

    private void earn(long nanos) {
        earnedNanos = Math.min(earnedNanos + nanos, EARNED_NANOS_MAX);
    }

    @SuppressWarnings("ThreadPriorityCheck") // a wrong assumption about the scheduler only costs time
    private static void yieldOnce() {
        Thread.yield();
    }

    /// A source of monotonic time.
    interface LongClock {
        long nanos();
    }
}
