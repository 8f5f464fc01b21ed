package dev.hypha.durable;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// When a durable call may start, and how long it may go without progress. Immutable. The times of the start are
/// those of the database's clock.
///
/// ```java
/// Start later = Start.after(Duration.ofDays(3)).limitedBy("mail", "acme");
/// ```
public final class Start {
    /// As soon as a worker has room.
    public static final Start NOW = new Start(Duration.ZERO, null, null, null, null, null);

    private final Duration delay;
    private final @Nullable Instant time;
    private final @Nullable Duration patience;
    private final @Nullable String limit;
    private final @Nullable String key;
    private final @Nullable Duration progressTimeout;

    private Start(
            Duration delay,
            @Nullable Instant time,
            @Nullable Duration patience,
            @Nullable String limit,
            @Nullable String key,
            @Nullable Duration progressTimeout) {
        this.delay = delay;
        this.time = time;
        this.patience = patience;
        this.limit = limit;
        this.key = key;
        this.progressTimeout = progressTimeout;
    }

    /// Not before some time after the submission.
    ///
    /// @param delay zero or less starts now
    /// @return the start
    public static Start after(Duration delay) {
        return new Start(delay.isNegative() ? Duration.ZERO : delay, null, null, null, null, null);
    }

    /// Not before a point in time.
    ///
    /// @param time one in the past starts now
    /// @return the start
    public static Start at(Instant time) {
        return new Start(Duration.ZERO, Objects.requireNonNull(time, "time"), null, null, null, null);
    }

    /// The same start, but the call fails as `TimedOut` if it has not started some time after it was due.
    ///
    /// @param wait a positive duration
    /// @return the new start
    public Start notAfter(Duration wait) {
        if (!wait.isPositive()) {
            throw new IllegalArgumentException("the longest wait of a call must be positive, was " + wait);
        }
        return new Start(delay, time, wait, limit, key, progressTimeout);
    }

    /// The same start, under a limit. The call waits until [Durable#limit] has defined it.
    ///
    /// @param limit the name of the limit
    /// @param key what is limited, such as a tenant: 1 to 256 characters without control characters
    /// @return the new start
    public Start limitedBy(String limit, String key) {
        return new Start(
                delay,
                time,
                patience,
                Objects.requireNonNull(limit, "limit"),
                Objects.requireNonNull(key, "key"),
                progressTimeout);
    }

    /// The same start, but an attempt is stopped if it makes no progress for some time. It fails with the code
    /// `HYP-DUR-037`, and an idempotent call is retried by its policy.
    ///
    /// Progress is a `report` or a `checkpoint` of its `TaskContext`, or a step or wait of its own; a request
    /// such as `find` is none. The time in which it waits in [Durable] or for a store that is down does not count.
    /// The worker's clock measures this timeout.
    ///
    /// @param timeout a positive duration
    /// @return the new start
    public Start progressTimeout(Duration timeout) {
        if (!timeout.isPositive()) {
            throw new IllegalArgumentException("the progress timeout of a call must be positive, was " + timeout);
        }
        return new Start(delay, time, patience, limit, key, timeout);
    }

    /// The duration of [#progressTimeout(Duration)].
    ///
    /// @return empty if the call need not show progress
    public Optional<Duration> progressTimeout() {
        return Optional.ofNullable(progressTimeout);
    }

    /// The delay of [#after].
    ///
    /// @return zero if there is none
    public Duration delay() {
        return delay;
    }

    /// The time of [#at].
    ///
    /// @return empty if there is none
    public Optional<Instant> time() {
        return Optional.ofNullable(time);
    }

    /// The duration of [#notAfter].
    ///
    /// @return empty if the call waits as long as it takes
    public Optional<Duration> longestWait() {
        return Optional.ofNullable(patience);
    }

    /// The limit of [#limitedBy].
    ///
    /// @return empty if there is none
    public Optional<String> limit() {
        return Optional.ofNullable(limit);
    }

    /// The key of [#limitedBy].
    ///
    /// @return empty if there is no limit
    public Optional<String> key() {
        return Optional.ofNullable(key);
    }

    @Override
    public String toString() {
        return (time != null ? "at " + time : delay.isZero() ? "now" : "after " + delay)
                + (patience == null ? "" : ", waiting at most " + patience)
                + (limit == null ? "" : ", limited by " + limit + " for " + key)
                + (progressTimeout == null ? "" : ", progress timeout " + progressTimeout);
    }
}
