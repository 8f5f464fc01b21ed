package dev.hypha.core;

import dev.hypha.TaskId;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Reports to operators which calls of a node have failed for good. A node remembers the latest 1,000, once
/// [Inspection#rememberEnded] was called. Reports never contain arguments.
public final class FailureInspection {
    private final NodeParts parts;

    FailureInspection(NodeParts parts) {
        this.parts = parts;
    }

    /// The calls that this node has spawned, and that have failed after their last attempt.
    ///
    /// @param query selects the calls
    /// @return the latest of them
    public FailedCalls calls(EndedQuery query) {
        return new FailedCalls(
                parts.base().hello().incarnation(),
                parts.failures().find(query),
                parts.records().history().originsOfFailures());
    }

    /// One of these calls.
    ///
    /// @param id its task
    /// @return empty if it has not failed, was spawned elsewhere, or is not remembered
    public Optional<EndedTask> call(TaskId id) {
        return parts.failures().find(id);
    }

    /// Counts those of these calls whose failure only the caller sees, because they were lost or could not start.
    ///
    /// @return the functions that have had such a call, by name
    public Map<String, FunctionActivity.Ended> unseen() {
        return parts.failures().unseen();
    }

    /// Finds further attempts of some tasks, whoever has spawned them.
    ///
    /// @param ids the tasks
    /// @return for each that is here or is remembered here, the number of its latest attempt on this node
    public Map<TaskId, Integer> latestAttempts(Collection<TaskId> ids) {
        Set<TaskId> wanted = Set.copyOf(ids);
        Map<TaskId, Integer> latest = new HashMap<>();
        // First, so that an attempt that ends meanwhile is not missed.
        for (Execution each : parts.executions().all()) {
            if (wanted.contains(each.id())) {
                latest.merge(each.id(), each.attempt(), Math::max);
            }
        }
        parts.records()
                .history()
                .tasks()
                .filter(task -> wanted.contains(task.id()))
                .forEach(task -> latest.merge(task.id(), task.attempt(), Math::max));
        return latest;
    }
}
