package dev.hypha.cli.internal.console;

import dev.hypha.cli.internal.support.Subcommand;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.console.Tokens;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The `console token` command: makes a token for a user of the console.
@Command(
        name = "token",
        description =
                "Makes a token for a user, prints it, and adds its hash to a file. A running console accepts it within a second.",
        footer = {"", "Policies know the user as spiffe://CLUSTER/client/USER. Delete the line to revoke the token."})
final class ConsoleTokenCommand extends Subcommand {
    @Parameters(paramLabel = "USER", description = "The user's name.")
    private String user = "";

    @Option(
            names = "--tokens",
            paramLabel = "FILE",
            required = true,
            description = "The file; created if it is missing.")
    private Path file = Path.of("");

    ConsoleTokenCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    public Integer call() {
        try {
            out().println(Tokens.add(file, user));
            return OK;
        } catch (IllegalArgumentException e) {
            throw wrong(String.valueOf(e.getMessage()));
        }
    }
}
