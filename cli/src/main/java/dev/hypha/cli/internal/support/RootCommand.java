package dev.hypha.cli.internal.support;

import dev.hypha.security.SecurityRefusal;
import dev.hypha.spi.internal.TypedPath;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/// The command `hypha` itself, with the commands of some groups below it.
@Command(name = "hypha", description = "Commands for people who run clusters.")
public final class RootCommand extends Help {
    private RootCommand() {}

    /// Builds the commands that a command line can mean.
    ///
    /// @param words the command line; if there are none, all commands are built
    public static CommandLine of(List<CommandGroup> groups, Surroundings surroundings, List<String> words) {
        CommandTree commands = new CommandTree(words);
        for (CommandGroup group : groups) {
            group.addTo(commands, surroundings);
        }
        return commands.below(new CommandLine(new RootCommand()))
                .registerConverter(Path.class, text -> path(text, surroundings))
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setAllowSubcommandsAsOptionParameters(true) // a cluster may have the name of a command
                .setExpandAtFiles(words.indexOf("run") != 0) // a program's arguments are its own
                .setUsageHelpAutoWidth(true)
                .setParameterExceptionHandler((wrong, _) -> {
                    CommandLine command = wrong.getCommandLine();
                    command.getErr().println("hypha: " + wrong.getMessage());
                    command.getErr()
                            .println("'" + command.getCommandSpec().qualifiedName() + " --help' shows the usage.");
                    return CommandLine.ExitCode.USAGE;
                })
                .setExecutionExceptionHandler((failure, command, _) -> {
                    command.getErr()
                            .println("hypha: " + refusal(groups, failure).orElseThrow(() -> failure));
                    return Subcommand.NOT_WELL;
                });
    }

    private static Optional<String> refusal(List<CommandGroup> groups, Exception failure) {
        if (failure instanceof SecurityRefusal) { // every command that connects may read certificates
            return Optional.ofNullable(failure.getMessage());
        }
        return groups.stream().flatMap(group -> group.refusal(failure).stream()).findFirst();
    }

    /// No shell expands `--dir=~/ca`, or the arguments in the files of containers and services.
    private static Path path(String text, Surroundings surroundings) {
        try {
            return TypedPath.expand(text, surroundings.environment());
        } catch (IllegalArgumentException e) {
            throw new CommandLine.TypeConversionException("'" + text + "': " + e.getMessage());
        }
    }
}
