package dev.hypha.cli.internal.policy;

import dev.hypha.cli.internal.support.Subcommand;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.security.policy.Policy;
import dev.hypha.security.policy.PolicyException;
import dev.hypha.security.policy.PolicyFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// The `policy check` command: checks whether a node could use a policy.
@Command(
        name = "check",
        description = "Checks a policy and lists all errors and warnings in it.",
        footer = {"", "Exit code 0: the policy can be used; 1: it has errors; 2: wrong usage."})
final class PolicyCheckCommand extends Subcommand {
    @Parameters(paramLabel = "FILE", description = "The policy.")
    private Path file = Path.of("");

    PolicyCheckCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    public Integer call() {
        try {
            List<String> warnings = new ArrayList<>();
            Policy policy = PolicyFile.read(file, warning -> {
                warnings.add(warning);
                err().println(warning);
            });
            int rules = policy.rules().size();
            int nodes = policy.nodeLabels().size();
            out().println(file + (warnings.isEmpty() ? " is good: " : " can be used, with the warnings above: ") + rules
                    + (rules == 1 ? " rule" : " rules") + ", labels for " + nodes + (nodes == 1 ? " node" : " nodes"));
            return OK;
        } catch (PolicyException e) {
            err().println(e.getMessage());
            return NOT_WELL;
        }
    }
}
