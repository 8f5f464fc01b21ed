package dev.hypha.core;

import java.util.List;
import java.util.Set;

/// Selects [TaskEvent]s.
///
/// @param kinds the kinds that are wanted
/// @param function a part of the function's name; empty for all
/// @param resource a resource that the task needs; empty for all tasks
public record TaskEventFilter(Set<TaskEvent.Kind> kinds, String function, String resource) {
    /// All events of the application's tasks.
    public static final TaskEventFilter ALL = new TaskEventFilter(Set.of(TaskEvent.Kind.values()), "", "");

    /// Copies the set.
    public TaskEventFilter {
        kinds = Set.copyOf(kinds);
    }

    /// The same filter for some kinds of events.
    public TaskEventFilter only(TaskEvent.Kind... wanted) {
        return new TaskEventFilter(Set.copyOf(List.of(wanted)), function, resource);
    }

    /// The same filter for the functions whose names contain a text.
    public TaskEventFilter ofFunction(String part) {
        return new TaskEventFilter(kinds, part, resource);
    }

    /// The same filter for the tasks that need a resource.
    public TaskEventFilter needing(String name) {
        return new TaskEventFilter(kinds, function, name);
    }

    boolean matches(TaskEvent.Kind kind, Execution execution) {
        return kinds.contains(kind)
                && execution.function().name().contains(function)
                && (resource.isEmpty() || execution.demands().resources().containsKey(resource));
    }
}
