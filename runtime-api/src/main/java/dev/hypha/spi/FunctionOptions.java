package dev.hypha.spi;

import java.time.Duration;
import java.util.Optional;

/// How a function declares that its calls run. For generated code and runtimes. Immutable.
public final class FunctionOptions {
    /// The options of a function that declares none.
    public static final FunctionOptions DEFAULT =
            new FunctionOptions(Optional.empty(), false, false, false, false, false);

    private final Optional<Duration> timeLimit;
    private final boolean pooled;
    private final boolean fileArguments;
    private final boolean fileResult;
    private final boolean keptArguments;
    private final boolean keptResult;

    private FunctionOptions(
            Optional<Duration> timeLimit,
            boolean pooled,
            boolean fileArguments,
            boolean fileResult,
            boolean keptArguments,
            boolean keptResult) {
        this.timeLimit = timeLimit;
        this.pooled = pooled;
        this.fileArguments = fileArguments;
        this.fileResult = fileResult;
        this.keptArguments = keptArguments;
        this.keptResult = keptResult;
    }

    /// The same options with a time limit.
    ///
    /// @param limit how long each attempt may run; positive
    /// @return the new options
    public FunctionOptions withTimeLimit(Duration limit) {
        if (!limit.isPositive()) {
            throw new IllegalArgumentException("a time limit must be positive, was " + limit);
        }
        return new FunctionOptions(Optional.of(limit), pooled, fileArguments, fileResult, keptArguments, keptResult);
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
        return new FunctionOptions(timeLimit, true, fileArguments, fileResult, keptArguments, keptResult);
    }

    /// Whether calls reuse platform threads.
    ///
    /// @return false if each has a new virtual thread
    public boolean hasPooledThreads() {
        return pooled;
    }

    /// The same options, for a function whose arguments can contain a [dev.hypha.DataFile].
    ///
    /// @return the new options
    public FunctionOptions withFileArguments() {
        return new FunctionOptions(timeLimit, pooled, true, fileResult, keptArguments, keptResult);
    }

    /// Whether the arguments can contain files.
    ///
    /// @return false if their types show none
    public boolean hasFileArguments() {
        return fileArguments;
    }

    /// The same options, for a function whose result can contain a [dev.hypha.DataFile].
    ///
    /// @return the new options
    public FunctionOptions withFileResult() {
        return new FunctionOptions(timeLimit, pooled, fileArguments, true, keptArguments, keptResult);
    }

    /// Whether the result can contain files.
    ///
    /// @return false if its type shows none
    public boolean hasFileResult() {
        return fileResult;
    }

    /// Whether the arguments or the result can contain files.
    ///
    /// @return false for most functions
    public boolean hasFiles() {
        return fileArguments || fileResult;
    }

    /// The same options, for a function whose arguments can name values that a pipeline keeps on workers.
    ///
    /// @return the new options
    public FunctionOptions withKeptArguments() {
        return new FunctionOptions(timeLimit, pooled, fileArguments, fileResult, true, keptResult);
    }

    /// Whether the arguments can contain a `Kept`, `Buckets` or a `Bucket`.
    ///
    /// @return true if their types allow it
    public boolean hasKeptArguments() {
        return keptArguments;
    }

    /// The same options, for a function whose result can name such values.
    ///
    /// @return the new options
    public FunctionOptions withKeptResult() {
        return new FunctionOptions(timeLimit, pooled, fileArguments, fileResult, keptArguments, true);
    }

    /// Whether the result can contain a `Kept`, `Buckets` or a `Bucket`.
    ///
    /// @return true if its type allows it
    public boolean hasKeptResult() {
        return keptResult;
    }

    /// Whether the arguments or the result can.
    ///
    /// @return true if one of them can
    public boolean hasKeptValues() {
        return keptArguments || keptResult;
    }
}
