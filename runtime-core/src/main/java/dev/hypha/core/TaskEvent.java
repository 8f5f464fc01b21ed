package dev.hypha.core;

import dev.hypha.NodeId;
import dev.hypha.TaskId;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/// Something that has happened to an attempt of a task on a node. It contains neither arguments nor a result.
///
/// @param at by the clock of the node
/// @param name the name that the caller gave the call
/// @param attempt the number of the attempt, from 1
/// @param resources what the task needs of the node's resources
/// @param failure the code and the message of the failure, if the attempt has failed
public record TaskEvent(
        Kind kind,
        Instant at,
        NodeId node,
        TaskId task,
        String function,
        Optional<String> name,
        int attempt,
        Map<String, Long> resources,
        Optional<String> failure) {
    /// What has happened.
    public enum Kind {
        /// The function has begun to run.
        STARTED,
        /// It has returned a result.
        COMPLETED,
        /// The attempt has ended without a result, perhaps before it started. It may have been cancelled or moved.
        FAILED,
        /// The task has received its resources, before its start.
        RESOURCES_TAKEN,
        /// It has given them back, after its function has returned.
        RESOURCES_RELEASED
    }

    /// Copies the map.
    public TaskEvent {
        resources = Map.copyOf(resources);
    }
}
