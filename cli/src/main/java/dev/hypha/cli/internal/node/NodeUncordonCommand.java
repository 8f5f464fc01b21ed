package dev.hypha.cli.internal.node;

import dev.hypha.cli.internal.support.OperatorCommand;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cluster.NodeChange;
import picocli.CommandLine.Command;

/// The `node uncordon` command.
@Command(
        name = "uncordon",
        description = {
            "Lets a cordoned node receive new calls again.",
            "Calls that name the node, or tolerate the taint " + NodeChange.CORDONED + ", come even to a cordoned node."
        },
        footer = {"", NodeChangeCommand.LASTING, "", OperatorCommand.EXIT_CODES})
final class NodeUncordonCommand extends NodeChangeCommand {
    NodeUncordonCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    NodeChange change() {
        return NodeChange.uncordon();
    }

    @Override
    String done() {
        return "is not cordoned";
    }
}
