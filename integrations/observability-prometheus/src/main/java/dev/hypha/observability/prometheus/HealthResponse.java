package dev.hypha.observability.prometheus;

import dev.hypha.NodeInfo;
import dev.hypha.spi.NodeReadings;
import java.util.Collection;
import java.util.Locale;
import java.util.stream.Collectors;

/// The answer of a process to a health check.
///
/// @param well whether the process is healthy, or ready
/// @param body the nodes with their states, as JSON
record HealthResponse(boolean well, String body) {
    /// Whether the process is healthy: none of its nodes has left. If not, it should be replaced.
    static HealthResponse alive(Collection<NodeReadings> nodes) {
        return of(nodes, nodes.stream().noneMatch(each -> each.state() == NodeInfo.State.LEFT));
    }

    /// Whether the process should receive new work: all its nodes accept calls, and none is stuck, fenced or refused by
    /// the others.
    static HealthResponse ready(Collection<NodeReadings> nodes) {
        boolean ready = !nodes.isEmpty()
                && nodes.stream()
                        .allMatch(each -> each.state() == NodeInfo.State.ACTIVE
                                && !each.fenced()
                                && !each.refused()
                                && !each.stuck());
        return of(nodes, ready);
    }

    /// Whether another process may be stopped next: this one is ready, and its replicas of Raft have caught up since
    /// its start. Until then they do not help to make a majority.
    static HealthResponse readyWithCoordination(Collection<NodeReadings> nodes) {
        boolean starting = nodes.stream()
                .anyMatch(each ->
                        each.services().read("hypha.coordination.starting").containsValue(1L));
        return of(nodes, ready(nodes).well() && !starting);
    }

    private static HealthResponse of(Collection<NodeReadings> nodes, boolean well) {
        // the names of nodes need no escapes
        String list = nodes.stream()
                .map(each -> "{\"node\":\"" + each.node() + "\",\"state\":\""
                        + each.state().name().toLowerCase(Locale.ROOT) + "\",\"fenced\":" + each.fenced()
                        + ",\"refused\":"
                        + each.refused() + ",\"stuck\":" + each.stuck() + "}")
                .collect(Collectors.joining(","));
        return new HealthResponse(well, "{\"status\":\"" + (well ? "up" : "down") + "\",\"nodes\":[" + list + "]}\n");
    }
}
