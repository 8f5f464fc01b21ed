package dev.hypha.cli.internal.task;

import dev.hypha.cli.internal.support.CommandGroup;
import dev.hypha.cli.internal.support.CommandTree;
import dev.hypha.cli.internal.support.Help;
import dev.hypha.cli.internal.support.Surroundings;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/// The commands `task`, `fn` and `top`.
public final class TaskGroup implements CommandGroup {
    @Override
    public void addTo(CommandTree commands, Surroundings surroundings) {
        commands.add("task", words -> task(surroundings, words))
                .add("fn", words -> fn(surroundings, words))
                .add("top", _ -> new TopCommand(surroundings));
    }

    private static CommandLine task(Surroundings surroundings, List<String> words) {
        return new CommandTree(words)
                .add("ls", _ -> new TaskListCommand(surroundings))
                .alias("list", "ls")
                .add("describe", _ -> new TaskDescribeCommand(surroundings))
                .add("explain", _ -> new TaskExplainCommand(surroundings))
                .add("stack", _ -> new TaskStackCommand(surroundings))
                .add("logs", _ -> new TaskLogsCommand(surroundings))
                .add("cancel", _ -> new TaskCancelCommand(surroundings))
                .below(new CommandLine(new Task()));
    }

    private static CommandLine fn(Surroundings surroundings, List<String> words) {
        return new CommandTree(words)
                .add("ls", _ -> new FunctionListCommand(surroundings))
                .alias("list", "ls")
                .below(new CommandLine(new Functions()));
    }

    @Command(
            name = "task",
            description = "Shows and cancels the tasks that run or wait on the nodes of a cluster.",
            footer = {"", "docs/operations.md has examples."})
    private static final class Task extends Help {}

    @Command(name = "fn", description = "Lists the functions of a cluster's nodes.")
    private static final class Functions extends Help {}
}
