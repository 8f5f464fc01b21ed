package dev.hypha.cli.internal.coordination;

import dev.hypha.NodeId;
import dev.hypha.cli.internal.support.CoordinationCommand;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.Subscription;
import dev.hypha.coordination.Topology;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `hypha coordination retire`.
@Command(
        name = "retire",
        description = "Moves all groups away from a member, and waits until it can be switched off for good.",
        footer = {
            "",
            "The moves continue if this command is interrupted. The node takes part again only with an empty folder."
        })
final class CoordinationRetireCommand extends CoordinationCommand {
    @Parameters(paramLabel = "NODE", description = "The member, which may already be gone.")
    private String node = "";

    CoordinationRetireCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected int run(Coordination coordination) throws InterruptedException {
        NodeId retiring = new NodeId(node);
        coordination.retire(retiring);
        BlockingQueue<Topology> changes = new LinkedBlockingQueue<>();
        try (Subscription _ = coordination.watchTopology(changes::add)) {
            for (Topology now = changes.take();
                    now.groups().isEmpty() || remaining(now, retiring) > 0;
                    now = changes.take()) {
                err().println("groups still to move: " + remaining(now, retiring)
                        + now.problems().stream()
                                .findFirst()
                                .map(each -> "; " + each)
                                .orElse(""));
            }
        }
        print(Map.of("retired", node), () -> out().println("node " + node + " is no longer a member"));
        return OK;
    }

    private static long remaining(Topology topology, NodeId node) {
        return topology.groups().stream()
                .filter(group -> group.leader().isEmpty()
                        || group.replicas().stream()
                                .anyMatch(replica -> replica.node().equals(node)))
                .count();
    }
}
