package dev.hypha.cli.internal.value;

import dev.hypha.SharedValueException;
import dev.hypha.cli.internal.support.CommandGroup;
import dev.hypha.cli.internal.support.CommandTree;
import dev.hypha.cli.internal.support.Help;
import dev.hypha.cli.internal.support.Surroundings;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/// The commands of `hypha value`.
public final class ValueGroup implements CommandGroup {
    @Override
    public void addTo(CommandTree commands, Surroundings surroundings) {
        commands.add(
                "value",
                words -> new CommandTree(words)
                        .add("put", _ -> new ValueUpload(surroundings))
                        .add("ls", _ -> new ValueListing(surroundings))
                        .alias("list", "ls")
                        .add("rm", _ -> new ValueRemoval(surroundings))
                        .below(new CommandLine(new Values())));
    }

    @Override
    public Optional<String> refusal(Exception failure) {
        return failure instanceof SharedValueException ? Optional.ofNullable(failure.getMessage()) : Optional.empty();
    }

    @Command(
            name = "value",
            description = "Shares files, and shows the shared values that workers have.",
            footer = {"", "docs/shared-values.md is the guide."})
    private static final class Values extends Help {}
}
