package dev.hypha.core;

import dev.hypha.spi.OutcomeKind;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Selects ended tasks of a node.
///
/// @param function a part of the names of their functions; empty for all
/// @param name a part of the names of their calls, in upper or lower case; empty for all
/// @param outcomes the ways in which they may have ended; empty for all
/// @param limit the maximum number of tasks; the latest ones are returned
public record EndedQuery(String function, String name, List<OutcomeKind> outcomes, int limit) {
    /// Checks the limit, and copies the list.
    public EndedQuery {
        name = name.strip();
        outcomes = List.copyOf(outcomes);
        if (limit < 1) {
            throw new IllegalArgumentException("limit must be at least 1, was " + limit);
        }
    }

    /// Whether the query selects a task.
    ///
    /// @param task the task
    /// @return true if function, name and outcome match
    public boolean matches(EndedTask task) {
        return task.function().contains(function)
                && (outcomes.isEmpty() || outcomes.contains(task.ending().kind()))
                && TaskSearch.isIn(name, task.name());
    }

    /// The latest of the tasks that it selects.
    EndedTasks select(Stream<EndedTask> remembered, long notKept) {
        List<EndedTask> found = remembered
                .filter(this::matches)
                .sorted(Comparator.comparing(task -> task.ending().at(), Comparator.reverseOrder()))
                .toList();
        return new EndedTasks(found.stream().limit(limit).toList(), found.size(), notKept);
    }
}
