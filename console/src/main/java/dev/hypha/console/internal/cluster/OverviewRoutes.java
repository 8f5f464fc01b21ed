package dev.hypha.console.internal.cluster;

import dev.hypha.ClusterNode;
import dev.hypha.NodeId;
import dev.hypha.console.spi.ApiRequest;
import dev.hypha.console.spi.Finding;
import dev.hypha.console.spi.KeyedFinding;
import dev.hypha.console.spi.QueryParameter;
import dev.hypha.console.spi.Route;
import dev.hypha.core.FunctionInfo;
import dev.hypha.core.FunctionLoad;
import dev.hypha.core.NodeActivity;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The routes that answer from what the console has already collected.
final class OverviewRoutes {
    private static final QueryParameter<Long> SECONDS =
            QueryParameter.number("seconds", "How far to look back.", 1, Series.MOMENTS_MAX, Series.MOMENTS_MAX);

    private final ClusterWatch watch;
    private final Supplier<List<Finding>> libraries;

    /// The tasks are those of applications, on the nodes that answer.
    record Overview(List<Finding> findings, long nodes, long nodesAnswering, FunctionLoad tasks, long tasksEnded) {}

    record Metrics(List<Series.MetricPoint> points) {}

    OverviewRoutes(ClusterWatch watch, Supplier<List<Finding>> libraries) {
        this.watch = watch;
        this.libraries = libraries;
    }

    List<Route> routes() {
        return List.of(
                Route.get("/overview", "Returns what is slow, failing or unusual, each with its reason.")
                        .answers(Overview.class, this::overview),
                Route.get("/metrics", "Returns numbers of tasks, processors and memory for each second.")
                        .query(TaskListRoutes.FUNCTION, TaskListRoutes.NODE, SECONDS)
                        .answers(Metrics.class, this::metrics));
    }

    private Overview overview(ApiRequest request) {
        List<WorkerState> workers = watch.workers(request.user());
        List<NodeActivity> reports =
                workers.stream().flatMap(worker -> worker.activity().stream()).toList();
        return new Overview(
                Stream.concat(
                                watch.findings(request.user()::mayRead).stream().map(KeyedFinding::finding),
                                libraries.get().stream())
                        .sorted(Comparator.comparing(Finding::severity))
                        .toList(),
                workers.stream()
                        .filter(worker -> worker.member().state() != ClusterNode.State.LEFT)
                        .count(),
                reports.size(),
                WorkerState.functions(workers).entrySet().stream()
                        .filter(each -> !FunctionInfo.isInternal(each.getKey()))
                        .map(each -> each.getValue().load())
                        .reduce(FunctionLoad.NONE, FunctionLoad::plus),
                reports.stream().mapToLong(NodeActivity::ended).sum());
    }

    private Metrics metrics(ApiRequest request) {
        Set<NodeId> nodes = watch.workers(request.user()).stream()
                .map(WorkerState::id)
                .collect(Collectors.toCollection(HashSet::new));
        String only = request.get(TaskListRoutes.NODE);
        if (!only.isEmpty()) {
            nodes.retainAll(Set.of(watch.worker(only).id()));
        }
        return new Metrics(watch.series().points(nodes, request.get(TaskListRoutes.FUNCTION), request.get(SECONDS)));
    }
}
