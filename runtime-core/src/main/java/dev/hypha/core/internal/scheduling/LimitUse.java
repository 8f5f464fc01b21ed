package dev.hypha.core.internal.scheduling;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;

/// When a [ConcurrencyLimit] was last in use, and so whether its calls are a new batch. Guarded by that limit.
final class LimitUse {
    /// Calls that download something show only after this time what they need.
    private static final long CAUTION_NANOS = MILLISECONDS.toNanos(500);

    /// Steady arrivals are measured anew after this time, because the application's memory changes too.
    private static final long RENEWAL_NANOS = SECONDS.toNanos(10);

    private static final long FORGOTTEN_NANOS = MINUTES.toNanos(10);

    private long lastArrivalNanos;
    private long lastReachedNanos;
    private long lastRenewalNanos;
    private long piledUpNanos;

    void arrived(long now) {
        lastArrivalNanos = now;
    }

    void reached(long now) {
        lastReachedNanos = lastRenewalNanos = now;
    }

    void overflowed(long now) {
        lastReachedNanos = now;
    }

    /// Notes that the calls from now on are measured as a new batch.
    void renewed(long now) {
        lastRenewalNanos = piledUpNanos = now;
    }

    /// Notes that the calls have shown nothing yet.
    void notUnderWay(long now) {
        piledUpNanos = now;
    }

    boolean isForgotten(long now) {
        return now - lastReachedNanos >= FORGOTTEN_NANOS;
    }

    boolean needsRenewal(long now) {
        return now - lastRenewalNanos >= RENEWAL_NANOS
                || now - Math.max(lastArrivalNanos, lastReachedNanos) >= CAUTION_NANOS;
    }

    /// Whether the calls have run for long enough to show what they need.
    boolean isCautionOver(long now) {
        return now - piledUpNanos >= CAUTION_NANOS;
    }
}
