package dev.hypha.cli.internal.node;

import dev.hypha.cli.internal.support.CommandGroup;
import dev.hypha.cli.internal.support.CommandTree;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cluster.CommandLog;
import dev.hypha.cluster.NodeCommand;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import picocli.CommandLine;

/// `hypha node` and its subcommands. Without a subcommand it runs a node, by [NodeCommand] of `runtime-cluster`; the
/// subcommands list, drain, cordon, label and taint the nodes of a running cluster.
public final class NodeGroup implements CommandGroup {
    private final Supplier<CommandLog> log;

    /// Creates the group.
    ///
    /// @param log the log of a node, which other commands need not load
    public NodeGroup(Supplier<CommandLog> log) {
        this.log = log;
    }

    @Override
    public void addTo(CommandTree commands, Surroundings surroundings) {
        commands.add("node", words -> node(surroundings, words));
    }

    private CommandLine node(Surroundings surroundings, List<String> words) {
        CommandLine node = new CommandLine(
                        new NodeCommand(surroundings.environment(), UnaryOperator.identity(), log.get()))
                .setCommandName("node");
        node.getCommandSpec()
                .usageMessage()
                .description(
                        "Runs a worker for the functions on its class path, or lists and changes the nodes of a cluster.")
                .abbreviateSynopsis(true)
                .sectionMap()
                .put(CommandLine.Model.UsageMessageSpec.SECTION_KEY_OPTION_LIST, NodeHelp::options);
        return new CommandTree(words)
                .add("ls", _ -> new NodeListCommand(surroundings))
                .alias("list", "ls")
                .add("drain", _ -> new NodeDrainCommand(surroundings))
                .add("gone", _ -> new NodeGoneCommand(surroundings))
                .add("cordon", _ -> new NodeCordonCommand(surroundings))
                .add("uncordon", _ -> new NodeUncordonCommand(surroundings))
                .add("label", _ -> new NodeLabelCommand(surroundings))
                .add("taint", _ -> new NodeTaintCommand(surroundings))
                .belowRunnable(node);
    }
}
