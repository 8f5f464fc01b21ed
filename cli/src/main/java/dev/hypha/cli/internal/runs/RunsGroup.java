package dev.hypha.cli.internal.runs;

import dev.hypha.cli.internal.support.CommandGroup;
import dev.hypha.cli.internal.support.CommandTree;
import dev.hypha.cli.internal.support.Help;
import dev.hypha.cli.internal.support.Surroundings;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/// The commands of `hypha runs`.
public final class RunsGroup implements CommandGroup {
    @Override
    public void addTo(CommandTree commands, Surroundings surroundings) {
        commands.add(
                "runs",
                words -> new CommandTree(words)
                        .add("ls", _ -> new ListCommand(surroundings))
                        .alias("list", "ls")
                        .add("attach", _ -> new AttachCommand(surroundings))
                        .add("console", _ -> new ConsoleCommand(surroundings))
                        .add("stop", _ -> new StopCommand(surroundings))
                        .add("again", _ -> new AgainCommand(surroundings))
                        .add("rm", _ -> new RemoveCommand(surroundings))
                        .below(new CommandLine(new Parent())));
    }

    @Command(
            name = "runs",
            description = "Lists, follows, stops and repeats the runs of 'hypha run --detach' and '--on'.",
            footer = {"", "docs/long-runs.md is the guide."})
    private static final class Parent extends Help {}
}
