package dev.hypha.cli.internal.node;

import dev.hypha.cli.internal.support.OperatorCommand;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cluster.NodeChange;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// The `node label` command.
@Command(
        name = "label",
        description = "Sets and removes labels of a running node. New calls are placed by the new labels.",
        footer = {"", NodeChangeCommand.LASTING, "", OperatorCommand.EXIT_CODES})
final class NodeLabelCommand extends NodeChangeCommand {
    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "LABEL",
            description = "KEY=VALUE sets a label, KEY- removes it; repeat for more.")
    private List<String> typed = List.of();

    NodeLabelCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    NodeChange change() {
        return NodeChange.labels(typed);
    }

    @Override
    String done() {
        return "is changed";
    }
}
