package dev.hypha.core;

import java.util.Map;

/// The calls of one caller that have failed after their last attempt.
///
/// @param origin the [dev.hypha.TaskId#origin] of all calls of that caller, since its start
/// @param calls those that it remembers, each with the number and the node of its last attempt, and with times of zero;
///     `notKept` counts the others of the selected functions
/// @param attemptOrigins the origins of the calls of which the same node remembers a failed attempt, each with the
///     number of such attempts that it has forgotten
public record FailedCalls(long origin, EndedTasks calls, Map<Long, Long> attemptOrigins) {
    /// Copies the map.
    public FailedCalls {
        attemptOrigins = Map.copyOf(attemptOrigins);
    }
}
