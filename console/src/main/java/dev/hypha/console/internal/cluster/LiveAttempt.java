package dev.hypha.console.internal.cluster;

import dev.hypha.NodeId;
import dev.hypha.Progress;
import dev.hypha.TaskId;
import dev.hypha.core.ProcessorUse;
import dev.hypha.core.TaskInfo;
import java.time.Duration;
import java.util.Optional;

/// The attempt of a task that runs or waits now.
///
/// @param ageSeconds the time since it arrived on its node
/// @param queuedSeconds the part of that time before it started
/// @param processorUse empty if it waits for something else before it starts, or if its node has an older version
record LiveAttempt(
        TaskId id,
        String function,
        Optional<String> name,
        TaskInfo.State state,
        int attempt,
        NodeId node,
        NodeId caller,
        Duration ageSeconds,
        Duration queuedSeconds,
        Optional<Progress> progress,
        Optional<ProcessorUse> processorUse) {
    static LiveAttempt of(TaskInfo task, Optional<String> name) {
        return new LiveAttempt(
                task.id(),
                task.function(),
                name,
                task.state(),
                task.attempt(),
                task.place().node(),
                task.caller(),
                task.times().age(),
                task.times().queued(),
                Optional.of(task.progress()).filter(progress -> !progress.equals(Progress.NONE)),
                Optional.empty());
    }

    LiveAttempt using(Optional<ProcessorUse> use) {
        return new LiveAttempt(
                id, function, name, state, attempt, node, caller, ageSeconds, queuedSeconds, progress, use);
    }
}
