package dev.hypha.durable;

import dev.hypha.spi.internal.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// How many calls of one key may run at once, and how many may start in a period.
///
/// ```java
/// Limit mail = Limit.running(2).starts(10, Duration.ofSeconds(1));
/// Limit hourly = Limit.NONE.starts(100, Duration.ofHours(1));
/// ```
///
/// With `running(1)` the calls of a key run in the order of their submission. A call keeps the key between its
/// attempts, and as a dead letter until it is retried, cancelled or deleted.
///
/// @param running the most calls at once; [Integer#MAX_VALUE] for any number
/// @param starts the most starts within any period, including those of further attempts; [Integer#MAX_VALUE] for any
///     number
/// @param period the length of that period, at least a millisecond
public record Limit(int running, int starts, Duration period) {
    /// Limits nothing.
    public static final Limit NONE = new Limit(Integer.MAX_VALUE, Integer.MAX_VALUE, Duration.ofSeconds(1));

    /// Checks the ranges.
    public Limit {
        if (running < 1 || starts < 1) {
            throw new IllegalArgumentException(
                    "a limit must allow at least 1 running call and 1 start, was " + running + " and " + starts);
        }
        if (period.compareTo(Duration.ofMillis(1)) < 0) {
            throw new IllegalArgumentException("the period of a limit must be at least 1 ms, was " + period);
        }
    }

    /// Limits the calls that run at once. A parent counts also while it sleeps.
    ///
    /// @param most at least 1
    /// @return the limit
    public static Limit running(int most) {
        return new Limit(most, NONE.starts, NONE.period);
    }

    /// The same limit with a rate.
    ///
    /// @param most at least 1
    /// @param within the period
    /// @return the new limit
    public Limit starts(int most, Duration within) {
        return new Limit(running, most, within);
    }

    /// Such as `2 running, 10 starts in 1s`.
    @Override
    public String toString() {
        List<String> parts = new ArrayList<>();
        if (running != NONE.running) {
            parts.add(running + " running");
        }
        if (starts != NONE.starts) {
            parts.add(starts + " starts in " + Durations.text(period));
        }
        return parts.isEmpty() ? "no limit" : String.join(", ", parts);
    }
}
