package dev.hypha.cli.internal.durable;

import dev.hypha.cli.internal.support.CommandGroup;
import dev.hypha.cli.internal.support.CommandTree;
import dev.hypha.cli.internal.support.Help;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.durable.DurableException;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/// The commands of `hypha durable`.
public final class DurableGroup implements CommandGroup {
    @Override
    public void addTo(CommandTree commands, Surroundings surroundings) {
        commands.add("durable", words -> durable(surroundings, words));
    }

    @Override
    public Optional<String> refusal(Exception failure) {
        return failure instanceof DurableException ? Optional.ofNullable(failure.getMessage()) : Optional.empty();
    }

    @Override
    public List<String> longRunning() {
        return List.of("durable check");
    }

    private static CommandLine durable(Surroundings surroundings, List<String> words) {
        return new CommandTree(words)
                .add("status", _ -> new DurableViews.Status(surroundings))
                .add("ls", _ -> new DurableViews.Listing(surroundings))
                .alias("list", "ls")
                .add("describe", _ -> new DurableViews.Describe(surroundings))
                .add("timeline", _ -> new DurableViews.Timeline(surroundings))
                .add("query", _ -> new WorkflowCommands.Query(surroundings))
                .add("export", _ -> new ExportCommand(surroundings))
                .add("check", _ -> new CheckCommand(surroundings))
                .add("retry", _ -> new DurableOrders.RetryFailed(surroundings))
                .add("cancel", _ -> new DurableOrders.Cancel(surroundings))
                .add("delete", _ -> new DurableOrders.Delete(surroundings))
                .add("take-over", _ -> new DurableOrders.TakeOver(surroundings))
                .add("signal", _ -> new DurableOrders.Signal(surroundings))
                .add("ask", _ -> new WorkflowCommands.Ask(surroundings))
                .add("reschedule", _ -> new DurableOrders.Reschedule(surroundings))
                .add("pause", _ -> new DurableOrders.Pause(surroundings))
                .add("resume", _ -> new DurableOrders.Resume(surroundings))
                .add("schedule", rest -> ScheduleCommands.tree(surroundings, rest))
                .add("schema", _ -> new DurableSchemaCommand())
                .below(new CommandLine(new Calls()));
    }

    @Command(
            name = "durable",
            description = "Shows why stored calls wait or have failed, and retries, cancels or signals them.",
            footer = {"", "docs/durable.md is the guide."})
    private static final class Calls extends Help {}
}
