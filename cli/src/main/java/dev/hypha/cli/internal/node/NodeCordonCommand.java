package dev.hypha.cli.internal.node;

import dev.hypha.cli.internal.support.OperatorCommand;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cluster.NodeChange;
import picocli.CommandLine.Command;

/// The `node cordon` command.
@Command(
        name = "cordon",
        description = {
            "Keeps new calls away from a running node. Its current calls continue.",
            "Calls that name the node, or tolerate the taint " + NodeChange.CORDONED + ", still come."
        },
        footer = {"", NodeChangeCommand.LASTING, "", OperatorCommand.EXIT_CODES})
final class NodeCordonCommand extends NodeChangeCommand {
    NodeCordonCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    NodeChange change() {
        return NodeChange.cordon();
    }

    @Override
    String done() {
        return "is cordoned";
    }
}
