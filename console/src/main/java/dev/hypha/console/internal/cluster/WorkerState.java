package dev.hypha.console.internal.cluster;

import dev.hypha.ClusterNode;
import dev.hypha.NodeId;
import dev.hypha.cluster.NodeChange;
import dev.hypha.core.FunctionActivity;
import dev.hypha.core.NodeActivity;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// What the console knows of a worker at one moment.
///
/// @param member the worker in the view of the cluster
/// @param activity its latest report; empty if it is gone, is silent, or has not answered yet
/// @param silence why it did not answer the latest question
/// @param details what else it has reported
record WorkerState(
        ClusterNode member, Optional<NodeActivity> activity, Optional<String> silence, WorkerDetails details) {
    NodeId id() {
        return member.id();
    }

    boolean isCordoned() {
        return member.facts().taints().stream().anyMatch(taint -> taint.key().equals(NodeChange.CORDONED));
    }

    FunctionActivity activityOf(String function) {
        return activity.map(it -> it.functions().get(function)).orElse(FunctionActivity.NONE);
    }

    /// The number of recent failures of a function on each worker that has any.
    static SortedMap<NodeId, Integer> recentFailures(List<WorkerState> workers, String function) {
        SortedMap<NodeId, Integer> failures = new TreeMap<>();
        workers.forEach(worker ->
                failures.put(worker.id(), worker.activityOf(function).ended().failedRecently()));
        failures.values().removeIf(count -> count == 0);
        return failures;
    }

    /// Adds up the reports of workers for each function.
    static SortedMap<String, FunctionActivity> functions(List<WorkerState> workers) {
        SortedMap<String, FunctionActivity> functions = new TreeMap<>();
        workers.stream()
                .flatMap(worker -> worker.activity().stream())
                .forEach(activity -> activity.functions()
                        .forEach((name, each) -> functions.merge(name, each, FunctionActivity::plus)));
        return functions;
    }
}
