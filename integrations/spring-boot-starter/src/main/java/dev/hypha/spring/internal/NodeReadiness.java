package dev.hypha.spring.internal;

import dev.hypha.DistributedRuntime;
import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.cluster.ClusterConfig;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.FencingPolicy;
import dev.hypha.membership.QuorumPolicy;
import dev.hypha.spi.NodeReadings;
import dev.hypha.spi.RuntimeListener;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Decides whether a node is ready: by the rules of `/ready`, and a client also needs a worker.
public final class NodeReadiness implements RuntimeListener {
    private final Map<NodeId, NodeReadings> nodes = new ConcurrentHashMap<>();
    private final QuorumPolicy quorum;

    /// Knows no node until it listens to one.
    public NodeReadiness(ClusterConfig config) {
        ClusterConfig.Fencing fencing = config.fencing();
        boolean byMajority = fencing.policy() == FencingPolicy.AUTO || fencing.policy() == FencingPolicy.QUORUM;
        quorum = byMajority
                        && fencing.clusterSize() > 0
                        && config.quorumMembers().isEmpty()
                ? QuorumPolicy.ofSize(fencing.clusterSize())
                : QuorumPolicy.off();
    }

    @Override
    public void nodeStarted(NodeReadings node) {
        nodes.put(node.node(), node);
    }

    /// Counts the nodes that take calls of this runtime now.
    public static long workers(DistributedRuntime runtime) {
        return runtime.nodes().stream()
                .filter(node -> node.runsCalls() && node.state() == NodeInfo.State.ACTIVE)
                .count();
    }

    /// A new node raises its fence only when its view first changes, and must not count as ready before that.
    private boolean lacksQuorum(DistributedRuntime runtime) {
        return runtime instanceof ClusterRuntime cluster
                && quorum.fenced(cluster.view()).isPresent();
    }

    Optional<String> whyNot(DistributedRuntime runtime) {
        NodeReadings node = Objects.requireNonNull(nodes.get(runtime.self().id()));
        String problem;
        if (node.state() != NodeInfo.State.ACTIVE) {
            return Optional.of("node " + node.node() + (node.state() == NodeInfo.State.LEFT ? " has left" : " drains"));
        } else if (node.stuck() && node.abandoned().isEmpty()) {
            return Optional.of(
                    "node " + node.node() + " needs a restart: a full heap has left a class unusable (HYP-RUN-021)");
        } else if (node.stuck()) {
            return Optional.of("node " + node.node() + " is stuck: abandoned calls of "
                    + String.join(", ", node.abandoned().keySet()) + " hold all its processors (HYP-RUN-014)");
        } else if (node.refused()) {
            problem = "is refused by the nodes";
        } else if (workers(runtime) == 0) {
            problem = "reaches no worker";
        } else if (node.fenced() || (node.runsCalls() && lacksQuorum(runtime))) {
            problem = "is fenced, because it reaches too few workers";
        } else {
            return Optional.empty();
        }
        List<String> details = runtime instanceof ClusterRuntime cluster ? cluster.connectionProblems() : List.of();
        return Optional.of("node " + node.node() + " " + problem + " of cluster " + node.cluster() + ": "
                + (details.isEmpty()
                        ? "hypha.peers and hypha.discovery lead to no further node"
                        : String.join("; ", details)));
    }
}
