package dev.hypha.cli.internal.coordination;

import dev.hypha.NodeId;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.Topology;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import picocli.CommandLine.Command;

/// `hypha coordination reload`.
@Command(
        name = "reload",
        description =
                "Makes the replicas of a member delete their files and load the state of the others, one after the other.",
        footer = {
            "",
            "All replicas of the group must run. The reload of a group continues if this command is interrupted."
        })
final class CoordinationReloadCommand extends ReplicaCommand {
    private static final Duration PERIOD = Duration.ofMillis(200);

    CoordinationReloadCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    String run(Coordination coordination, int group, NodeId node) throws InterruptedException {
        long before = running(coordination.topology(), group);
        coordination.reload(group, node);
        Set<String> told = new HashSet<>();
        for (Topology now = coordination.topology(); running(now, group) < before; now = coordination.topology()) {
            now.problems().stream()
                    .filter(told::add)
                    .forEach(each -> err().println("waiting: " + DisplayText.line(each)));
            Thread.sleep(PERIOD);
        }
        return node + " has reloaded";
    }

    private static long running(Topology topology, int number) {
        return topology.groups().stream()
                .filter(group -> group.number() == number)
                .flatMap(group -> group.replicas().stream())
                .filter(replica -> Set.of("leader", "follower").contains(replica.role()))
                .count();
    }
}
