package dev.hypha.cli.internal.coordination;

import dev.hypha.cli.internal.support.CoordinationCommand;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.coordination.ConsistencyReport;
import dev.hypha.coordination.Coordination;
import java.util.Map;
import picocli.CommandLine.Command;

/// `hypha coordination check`.
@Command(
        name = "check",
        description = "Compares the replicas of all groups now. One that differs from the majority reloads.",
        footer = {"", "Exit code 0: all replicas agree; 1: one differs or could not be compared; 2: wrong usage."})
final class CoordinationCheckCommand extends CoordinationCommand {

    CoordinationCheckCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected int run(Coordination coordination) throws InterruptedException {
        ConsistencyReport report = coordination.check();
        print(
                Map.of("consistent", report.consistent(), "groups", report.groups()),
                () -> report.groups()
                        .forEach(group -> out().println("group " + group.group() + ": "
                                + (group.problems().isEmpty()
                                        ? group.digests().keySet() + " agree at index " + group.index()
                                        : String.join("; ", group.problems())))));
        return report.consistent() ? OK : NOT_WELL;
    }
}
