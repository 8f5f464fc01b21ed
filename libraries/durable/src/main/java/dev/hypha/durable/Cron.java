package dev.hypha.durable;

import dev.hypha.spi.internal.Durations;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Objects;

/// The times of a schedule, in the five fields of Unix's cron: minute, hour, day of the month, month, day of the week.
/// If both fields of days are given, either is enough. Six fields begin with the second and are read as Spring does, so
/// both must match. `L`, `W`, `#`, names such as `@daily`, and `@every 10m` work too.
///
/// When the clocks change, a time that does not exist is replaced by the moment of the change, and a time that exists
/// twice counts once. An expression whose hour is `*` goes on through the repeated hour.
///
/// @param expression such as `30 2 * * *` or `*/5 8-18 * * MON-FRI`
/// @param zone the zone whose clocks the expression refers to
public record Cron(String expression, ZoneId zone) {
    /// Checks the expression.
    public Cron {
        Objects.requireNonNull(zone, "zone");
        expression = expression.strip().replaceAll("\\s+", " ");
        CronTimes.check(expression);
    }

    /// Parses an expression.
    ///
    /// @param expression five or six fields, or a name
    /// @param zone the zone whose clocks it refers to
    /// @return the times
    /// @throws IllegalArgumentException `HYP-DUR-017` if it is malformed, or names no day that exists
    public static Cron of(String expression, ZoneId zone) {
        return new Cron(expression, zone);
    }

    /// Times at a fixed distance. They count from 1970 in UTC, so a restart does not move them.
    ///
    /// @param interval whole seconds
    /// @return the times
    public static Cron every(Duration interval) {
        return new Cron("@every " + Durations.text(interval), ZoneOffset.UTC);
    }

    /// Computes the next occurrence.
    ///
    /// @param after a point in time
    /// @return the first occurrence that is later
    public Instant next(Instant after) {
        return CronTimes.next(expression, zone, after);
    }

    /// Such as `30 2 * * * Europe/Berlin`.
    @Override
    public String toString() {
        return expression + " " + zone;
    }
}
