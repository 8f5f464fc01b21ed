package dev.hypha.sql.internal;

import dev.hypha.sql.SqlException;
import java.time.Duration;
import java.util.Locale;

/// When a query must have ended.
///
/// @param time how long it may take
/// @param begunNanos by `System.nanoTime`
public record Deadline(Duration time, long begunNanos) {
    private static final Duration LONGEST = Duration.ofDays(365);

    public static Deadline in(Duration time) {
        return new Deadline(time.compareTo(LONGEST) > 0 ? LONGEST : time, System.nanoTime());
    }

    /// The time that is left.
    ///
    /// @throws SqlException if no time is left
    public Duration remaining() {
        Duration remaining = time.minusNanos(System.nanoTime() - begunNanos);
        if (!remaining.isPositive()) {
            throw passed("");
        }
        return remaining;
    }

    /// Returns the exception for a query that is too late.
    ///
    /// @param where continues the sentence, such as ` while it waited`
    public SqlException passed(String where) {
        return SqlException.Kind.TIMED_OUT.because(String.format(
                Locale.ROOT,
                "the query has taken more than %.1f s%s; let it read fewer rows, or give it more time",
                time.toMillis() / 1e3,
                where));
    }
}
