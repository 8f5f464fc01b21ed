package dev.hypha.cli.internal.policy;

import dev.hypha.cli.internal.support.Subcommand;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.security.policy.StarterPolicy;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// The `policy starter` command: prints a first policy.
@Command(
        name = "starter",
        description = "Prints a first policy, with comments on what it allows.",
        footer = {"", "  hypha policy starter > policy.yaml"})
final class PolicyStarterCommand extends Subcommand {
    @Option(
            names = "--cluster",
            paramLabel = "NAME",
            description = "The cluster's name, as in the certificates (default: ${DEFAULT-VALUE}).")
    private String cluster = "hypha";

    PolicyStarterCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    public Integer call() {
        String name = id(cluster, false, "any").cluster(); // checks the name
        out().print(StarterPolicy.text(name));
        out().flush();
        return OK;
    }
}
