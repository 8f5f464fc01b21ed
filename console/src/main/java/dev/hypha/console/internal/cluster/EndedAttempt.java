package dev.hypha.console.internal.cluster;

import dev.hypha.NodeId;
import dev.hypha.TaskId;
import dev.hypha.core.EndedTask;
import dev.hypha.spi.OutcomeKind;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// An attempt of a task that has ended.
///
/// @param ageSeconds how long it was on its node
/// @param queuedSeconds the part of that time before it started
/// @param suspended whether it was a run of a durable workflow that has only left memory; its outcome is `moved`
record EndedAttempt(
        TaskId id,
        String function,
        Optional<String> name,
        OutcomeKind outcome,
        int attempt,
        NodeId node,
        NodeId caller,
        Duration ageSeconds,
        Duration queuedSeconds,
        Instant ended,
        Optional<String> failure,
        boolean suspended) {
    static EndedAttempt of(EndedTask task) {
        return new EndedAttempt(
                task.id(),
                task.function(),
                task.name(),
                task.ending().kind(),
                task.attempt(),
                task.place().node(),
                task.place().caller(),
                task.times().age(),
                task.times().queued(),
                task.ending().at(),
                task.ending().failure(),
                task.isSuspended());
    }
}
