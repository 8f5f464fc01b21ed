package dev.hypha.core;

import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/// The current and the ended tasks of one function.
///
/// @param load the number of its current tasks
/// @param longestRun how long the oldest of its started tasks has run, without durable waits; zero if there is none,
///     or if all are in such a wait
/// @param longestWait how long the oldest of its other tasks has waited; zero if there is none
/// @param ended a summary of its ended tasks
public record FunctionActivity(FunctionLoad load, Duration longestRun, Duration longestWait, Ended ended) {
    /// No tasks, now or earlier.
    public static final FunctionActivity NONE =
            new FunctionActivity(FunctionLoad.NONE, Duration.ZERO, Duration.ZERO, Ended.NONE);

    /// How long a failure counts as recent.
    public static final Duration RECENT = Duration.ofMinutes(5);

    /// A summary of ended tasks.
    ///
    /// @param usual the time within which nine of ten of the latest successful tasks ran; empty before the first
    /// @param failed the number of failures since the node started
    /// @param failedRecently the number of failures within [FunctionActivity#RECENT]
    /// @param lastFailure the latest of these
    public record Ended(Optional<Duration> usual, long failed, int failedRecently, Optional<EndedTask> lastFailure) {
        static final Ended NONE = new Ended(Optional.empty(), 0, 0, Optional.empty());

        Ended plus(Ended other) {
            return other.equals(NONE)
                    ? this
                    : new Ended(
                            Stream.concat(usual.stream(), other.usual.stream()).max(Comparator.naturalOrder()),
                            failed + other.failed,
                            failedRecently + other.failedRecently,
                            Stream.concat(lastFailure.stream(), other.lastFailure.stream())
                                    .max(Comparator.comparing(
                                            task -> task.ending().at())));
        }
    }

    /// Adds the tasks of another node.
    ///
    /// @param other the activity of the same function
    /// @return the sums of the numbers, and the longer of the times
    public FunctionActivity plus(FunctionActivity other) {
        return new FunctionActivity(
                load.plus(other.load),
                longer(longestRun, other.longestRun),
                longer(longestWait, other.longestWait),
                ended.plus(other.ended));
    }

    private static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) >= 0 ? one : other;
    }

    static FunctionActivity of(Execution execution) {
        return execution.isStarted()
                ? new FunctionActivity(
                        FunctionLoad.of(TaskInfo.stateOf(execution)),
                        Duration.ofMillis(execution.busyMillis()),
                        Duration.ZERO,
                        Ended.NONE)
                : queuedFor(execution.ageMillis());
    }

    static FunctionActivity queuedFor(long millis) {
        return new FunctionActivity(
                FunctionLoad.of(TaskInfo.State.QUEUED), Duration.ZERO, Duration.ofMillis(millis), Ended.NONE);
    }

    static FunctionActivity of(Ended ended) {
        return new FunctionActivity(FunctionLoad.NONE, Duration.ZERO, Duration.ZERO, ended);
    }
}
