package dev.hypha.cli.internal.coordination;

import dev.hypha.NodeId;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.coordination.Coordination;
import picocli.CommandLine.Command;

/// `hypha coordination lead`.
@Command(
        name = "lead",
        description = "Makes a member the leader of its groups, until the next election. No node has to drain.")
final class CoordinationLeadCommand extends ReplicaCommand {
    CoordinationLeadCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    String run(Coordination coordination, int group, NodeId node) throws InterruptedException {
        coordination.moveLeader(group, node);
        return node + " leads";
    }
}
