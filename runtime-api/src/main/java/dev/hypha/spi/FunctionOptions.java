package dev.hypha.spi;

import java.time.Duration;
import java.util.Optional;

/// How a function declares that its calls run. For generated code and runtimes. Immutable.
public final class FunctionOptions {
    /// The options of a function that declares none.
    public static final FunctionOptions DEFAULT = new FunctionOptions(Optional.empty());

    private final Optional<Duration> timeLimit;

    private FunctionOptions(Optional<Duration> timeLimit) {
        this.timeLimit = timeLimit;
    }

    /// The same options with a time limit.
    ///
    /// @param limit how long each attempt may run; positive
    /// @return the new options
    public FunctionOptions withTimeLimit(Duration limit) {
        if (!limit.isPositive()) {
            throw new IllegalArgumentException("a time limit must be positive, was " + limit);
        }
        return new FunctionOptions(Optional.of(limit));
    }

    /// How long each attempt may run.
    ///
    /// @return empty if there is no limit
    public Optional<Duration> timeLimit() {
        return timeLimit;
    }
}
