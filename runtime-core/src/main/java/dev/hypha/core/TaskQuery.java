package dev.hypha.core;

import dev.hypha.core.internal.code.BoundFunctions;
import java.util.List;

/// Selects tasks of a node.
///
/// @param function a part of the names of their functions; empty for all
/// @param states the states that they may have; empty for all
/// @param operations whether to include operators' requests, such as this query, and the calls that a library
///     does not list
/// @param limit the maximum number of tasks; the oldest ones are returned
public record TaskQuery(String function, List<TaskInfo.State> states, boolean operations, int limit) {
    /// All of an application's tasks, up to 1000.
    public static final TaskQuery ALL = new TaskQuery("", List.of(), false, 1_000);

    private static final int LIMIT_MAX = 100_000;

    /// Checks the limit, and copies the list.
    public TaskQuery {
        states = List.copyOf(states);
        if (limit < 1 || limit > LIMIT_MAX) {
            throw new IllegalArgumentException("limit must be from 1 to " + LIMIT_MAX + ", was " + limit);
        }
    }

    boolean matches(Execution execution) {
        return matches(execution.function().name(), execution.host.node().functions())
                && matches(TaskInfo.stateOf(execution));
    }

    boolean matchesPlacing(SpawnedCall<?> spawned, BoundFunctions functions) {
        return matches(spawned.call().function().name(), functions) && matches(TaskInfo.State.PLACING);
    }

    private boolean matches(String name, BoundFunctions functions) {
        return name.contains(function) && (operations || functions.isListed(name));
    }

    private boolean matches(TaskInfo.State state) {
        return states.isEmpty() || states.contains(state);
    }
}
