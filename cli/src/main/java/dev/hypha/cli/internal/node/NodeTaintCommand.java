package dev.hypha.cli.internal.node;

import dev.hypha.cli.internal.support.OperatorCommand;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cluster.NodeChange;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// The `node taint` command.
@Command(
        name = "taint",
        description = "Sets and removes taints of a running node. A taint keeps away calls that do not tolerate it.",
        footer = {"", NodeChangeCommand.LASTING, "", OperatorCommand.EXIT_CODES})
final class NodeTaintCommand extends NodeChangeCommand {
    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "TAINT",
            description = "KEY:EFFECT or KEY=VALUE:EFFECT sets a taint, KEY- or KEY:EFFECT- removes it; repeat for"
                    + " more. EFFECT is NoSchedule, PreferNoSchedule or NoExecute. NoExecute also"
                    + " evicts running calls.")
    private List<String> typed = List.of();

    NodeTaintCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    NodeChange change() {
        return NodeChange.taints(typed);
    }

    @Override
    String done() {
        return "is changed";
    }
}
