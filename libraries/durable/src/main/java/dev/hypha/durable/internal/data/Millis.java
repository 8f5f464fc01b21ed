package dev.hypha.durable.internal.data;

import java.time.Duration;
import java.time.Instant;

/// Converts times to the milliseconds that the store computes with. Very long ones are cut, so that no sum overflows.
public final class Millis {
    /// About 100,000 years.
    public static final long MAX = 3_200_000_000_000_000L;

    private Millis() {}

    /// Rounds up, so that nothing starts early.
    public static long of(Duration duration) {
        if (duration.compareTo(Duration.ofMillis(MAX)) >= 0) {
            return MAX;
        }
        return duration.isNegative() ? 0 : duration.plusNanos(999_999).toMillis();
    }

    public static long of(Instant time) {
        return of(Duration.between(Instant.EPOCH, time));
    }
}
