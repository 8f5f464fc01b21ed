package dev.hypha.cli;

import dev.hypha.cli.internal.support.CommandGroup;
import dev.hypha.cli.internal.support.RootCommand;
import dev.hypha.cli.internal.support.Surroundings;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;

/// The commands of [Main], for the tests of all packages.
public final class TestCommands {
    private TestCommands() {}

    /// All commands.
    public static CommandLine of(Surroundings surroundings) {
        return Main.commandLine(surroundings);
    }

    /// The commands that a command line can mean.
    public static CommandLine of(Surroundings surroundings, List<String> words) {
        return Main.commandLine(surroundings, words);
    }

    /// The same, as if [Main] listed one more group.
    public static CommandLine with(CommandGroup group, Surroundings surroundings, List<String> words) {
        return RootCommand.of(groupsWith(group), surroundings, words);
    }

    static List<CommandGroup> groupsWith(CommandGroup group) {
        return Stream.concat(Main.GROUPS.stream(), Stream.of(group)).toList();
    }
}
