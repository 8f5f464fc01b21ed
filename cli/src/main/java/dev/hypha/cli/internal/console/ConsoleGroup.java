package dev.hypha.cli.internal.console;

import dev.hypha.cli.internal.support.CommandGroup;
import dev.hypha.cli.internal.support.CommandTree;
import dev.hypha.cli.internal.support.Surroundings;
import java.util.List;
import picocli.CommandLine;

/// The command `hypha console`, and its subcommand.
public final class ConsoleGroup implements CommandGroup {
    @Override
    public void addTo(CommandTree commands, Surroundings surroundings) {
        commands.add("console", words -> console(surroundings, words));
    }

    private static CommandLine console(Surroundings surroundings, List<String> words) {
        return new CommandTree(words)
                .add("token", _ -> new ConsoleTokenCommand(surroundings))
                .belowRunnable(new CommandLine(new ConsoleCommand(surroundings)));
    }
}
