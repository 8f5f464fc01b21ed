package dev.hypha.spi;

import java.time.Duration;
import java.util.Optional;

/// How a function declares that its calls run. For generated code and runtimes. Immutable.
public final class FunctionOptions {
    /// The options of a function that declares none.
    public static final FunctionOptions DEFAULT = new FunctionOptions(Optional.empty(), false);

    private final Optional<Duration> timeLimit;
    private final boolean pooled;

    private FunctionOptions(Optional<Duration> timeLimit, boolean pooled) {
        this.timeLimit = timeLimit;
        this.pooled = pooled;
    }

    /// The same options with a time limit.
    ///
    /// @param limit how long each attempt may run; positive
    /// @return the new options
    public FunctionOptions withTimeLimit(Duration limit) {
        if (!limit.isPositive()) {
            throw new IllegalArgumentException("a time limit must be positive, was " + limit);
        }
        return new FunctionOptions(Optional.of(limit), pooled);
    }

    /// How long each attempt may run.
    ///
    /// @return empty if there is no limit
    public Optional<Duration> timeLimit() {
        return timeLimit;
    }

    /// The same options, with calls that reuse platform threads.
    ///
    /// @return the new options
    public FunctionOptions withPooledThreads() {
        return new FunctionOptions(timeLimit, true);
    }

    /// Whether calls reuse platform threads.
    ///
    /// @return false if each has a new virtual thread
    public boolean hasPooledThreads() {
        return pooled;
    }
}
