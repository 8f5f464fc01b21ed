package dev.hypha.cli.internal.coordination;

import dev.hypha.cli.internal.support.CoordinationCommand;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cli.internal.support.Table;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.Topology;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import picocli.CommandLine.Command;

/// `hypha coordination status`.
@Command(
        name = "status",
        description = "Shows the consensus groups: leaders, members, lag, sizes of logs, and the latest digests.",
        footer = {
            "",
            "Exit code 0: all is well; 1: something needs attention, or no node could be reached; 2: wrong usage."
        })
final class CoordinationStatusCommand extends CoordinationCommand {
    private static final int DIGEST_SHOWN = 12;

    CoordinationStatusCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected int run(Coordination coordination) throws InterruptedException {
        Topology topology = coordination.topology();
        List<String> problems = topology.algorithm().equals("none")
                ? List.of("no connected node keeps coordination state; set coordination.algorithm on the workers")
                : topology.problems();
        print(
                Map.of(
                        "algorithm",
                        topology.algorithm(),
                        "groups",
                        topology.groups(),
                        "regions",
                        topology.regions(),
                        "problems",
                        problems),
                () -> {
                    if (!topology.groups().isEmpty()) {
                        table(topology).print(out());
                    }
                    problems.forEach(each -> err().println("hypha: " + DisplayText.line(each)));
                });
        return problems.isEmpty() ? OK : NOT_WELL;
    }

    private static Table table(Topology topology) {
        Table table = new Table("GROUP", "TERM", "NODE", "ROLE", "APPLIED", "LAG", "LOG MB", "DIGEST");
        for (Topology.GroupInfo group : topology.groups()) {
            for (Topology.ReplicaInfo replica : group.replicas()) {
                Function<Object, String> known = value -> replica.role().equals("unreachable") ? "-" : value.toString();
                table.add(
                        "" + group.number(),
                        "" + group.term(),
                        replica.node().name(),
                        replica.role(),
                        known.apply(replica.applied()),
                        known.apply(replica.lag()),
                        known.apply(String.format(Locale.ROOT, "%.1f", replica.logBytes() / 1e6)),
                        replica.digest().isEmpty()
                                ? "-"
                                : replica.digest().substring(0, DIGEST_SHOWN) + " at " + replica.checked());
            }
        }
        return table;
    }
}
