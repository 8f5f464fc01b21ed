package dev.hypha.core.internal.support;

import java.time.Duration;
import java.util.Optional;

/// A deadline, with the time that it allowed when it was set.
///
/// @param untilNanos the end by `System.nanoTime()`, 0 for none
/// @param time the allowed time, for messages
public record TimeLimit(long untilNanos, Duration time) {
    public static final TimeLimit NONE = new TimeLimit(0, Duration.ZERO);

    /// A limit that begins now.
    public static TimeLimit of(Duration time) {
        return new TimeLimit(nonZero(System.nanoTime() + saturatedNanos(time)), time);
    }

    /// A limit that begins now, or none.
    public static TimeLimit of(Optional<Duration> time) {
        return time.isEmpty() ? NONE : of(time.get());
    }

    /// The limit that ends at `untilNanos`; none if that is 0.
    public static TimeLimit until(long untilNanos) {
        return untilNanos == 0
                ? NONE
                : new TimeLimit(untilNanos, Duration.ofNanos(Math.max(0, untilNanos - System.nanoTime())));
    }

    public boolean isNone() {
        return untilNanos == 0;
    }

    /// Returns this limit, or the other one if that ends earlier.
    public TimeLimit orSooner(TimeLimit other) {
        boolean sooner = !other.isNone() && (isNone() || other.untilNanos - untilNanos < 0);
        return sooner ? other : this;
    }

    public TimeLimit extendedBy(long nanos) {
        return new TimeLimit(nonZero(untilNanos + nanos), time);
    }

    public boolean isOver() {
        return !isNone() && remainingNanos() <= 0;
    }

    /// The nanoseconds that remain; zero or less when it is over.
    public long remainingNanos() {
        return untilNanos - System.nanoTime();
    }

    /// Replaces a time of 0, which means that there is none.
    private static long nonZero(long nanos) {
        return nanos == 0 ? 1 : nanos;
    }

    public static long saturatedNanos(Duration duration) {
        return duration.compareTo(Duration.ofDays(36_500)) >= 0 ? Long.MAX_VALUE / 2 : duration.toNanos();
    }
}
