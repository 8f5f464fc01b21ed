package dev.hypha.cli.internal.value;

import dev.hypha.cli.internal.support.CommandGroup;
import dev.hypha.cli.internal.support.CommandTree;
import dev.hypha.cli.internal.support.Help;
import dev.hypha.cli.internal.support.Surroundings;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/// The commands of `hypha value`.
public final class ValueGroup implements CommandGroup {
    @Override
    public void addTo(CommandTree commands, Surroundings surroundings) {
        commands.add(
                "value",
                words -> new CommandTree(words)
                        .add("ls", _ -> new ValueListing(surroundings))
                        .alias("list", "ls")
                        .below(new CommandLine(new Values())));
    }

    @Command(
            name = "value",
            description = "Shows the shared values and files that workers have.",
            footer = {"", "docs/shared-values.md is the guide."})
    private static final class Values extends Help {}
}
