package dev.hypha.cli.internal.coordination;

import dev.hypha.NodeId;
import dev.hypha.cli.internal.support.CoordinationCommand;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// A command for the replicas of one node.
abstract class ReplicaCommand extends CoordinationCommand {
    @Parameters(paramLabel = "NODE", description = "A member.")
    private String name = "";

    @Option(
            names = "--group",
            paramLabel = "N",
            description = "Only this group; may be repeated. Default: all groups of the node.")
    private List<Integer> groups = new ArrayList<>();

    ReplicaCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected final int run(Coordination coordination) throws InterruptedException {
        NodeId node = new NodeId(name);
        List<Integer> chosen = groups.isEmpty() ? groupsOf(node, coordination.topology()) : groups;
        for (int group : chosen) {
            String done = run(coordination, group, node);
            if (!isJson()) {
                out().println("group " + group + ": " + done);
            }
        }
        print(Map.of("node", node, "groups", chosen), () -> {});
        return OK;
    }

    /// Acts on one replica, and returns what it has done.
    abstract String run(Coordination coordination, int group, NodeId node) throws InterruptedException;

    private List<Integer> groupsOf(NodeId node, Topology topology) {
        List<Integer> own = topology.groups().stream()
                .filter(group -> group.replicas().stream()
                        .anyMatch(replica -> replica.node().equals(node)))
                .map(Topology.GroupInfo::number)
                .toList();
        if (own.isEmpty()) {
            throw wrong("node " + node + " has no replica; 'hypha coordination status' lists the members");
        }
        return own;
    }
}
