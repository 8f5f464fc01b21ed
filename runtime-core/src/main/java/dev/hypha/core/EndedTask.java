package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.TaskId;
import dev.hypha.spi.OutcomeKind;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// An attempt of a task that has ended on a node. It contains neither arguments nor a result.
///
/// @param id the task
/// @param function the function's name
/// @param name the name that the caller gave the call
/// @param attempt the number of the attempt, from 1
/// @param place where it ran, and where it came from
/// @param times how long it was on the node
/// @param ending when and how it ended
public record EndedTask(
        TaskId id,
        String function,
        Optional<String> name,
        int attempt,
        TaskInfo.Place place,
        TaskInfo.Times times,
        Ending ending) {
    private static final int MESSAGE_CHARS_MAX = 1_000;

    /// When and how an attempt ended.
    ///
    /// @param at by the clock of the node
    /// @param kind the kind of outcome
    /// @param failure the code and the message of the failure, cut to 1,000 characters; empty for a success, and
    ///     for an attempt that was [suspended][EndedTask#isSuspended]
    public record Ending(Instant at, OutcomeKind kind, Optional<String> failure) {
        /// An end at this moment.
        ///
        /// @param failure null for a success
        static Ending of(@Nullable Failure failure) {
            return new Ending(
                    Instant.now(),
                    failure == null ? OutcomeKind.SUCCEEDED : OutcomeKind.of(failure),
                    Optional.ofNullable(failure)
                            .map(it -> TaskLog.cut(it.code() + " " + it.message(), MESSAGE_CHARS_MAX)));
        }

        static Ending suspension() {
            return new Ending(Instant.now(), OutcomeKind.MOVED, Optional.empty());
        }
    }

    /// Whether this is a run of a durable workflow that has left memory, because it waits, is blocked, or continues as
    /// new. Its kind is `MOVED`, as the workflow goes on in another run.
    ///
    /// @return true if its store has the workflow now
    public boolean isSuspended() {
        return ending.kind() == OutcomeKind.MOVED && ending.failure().isEmpty();
    }

    /// Whether an outcome points to a problem. Cancelled and moved calls ended on request, so they do not.
    ///
    /// @param kind the kind of outcome
    /// @return true for a failure that nobody asked for
    public static boolean isFailure(OutcomeKind kind) {
        return kind != OutcomeKind.SUCCEEDED && kind != OutcomeKind.CANCELLED && kind != OutcomeKind.MOVED;
    }

    static EndedTask of(Execution execution, Ending ending) {
        TaskInfo task = TaskInfo.of(execution);
        return new EndedTask(
                task.id(), task.function(), execution.name(), task.attempt(), task.place(), task.times(), ending);
    }
}
