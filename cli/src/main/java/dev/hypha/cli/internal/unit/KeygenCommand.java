package dev.hypha.cli.internal.unit;

import dev.hypha.cli.internal.support.OutputFormat;
import dev.hypha.cli.internal.support.Subcommand;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.units.DeployKey;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// `hypha unit keygen`.
@Command(name = "keygen", description = "Makes a key for deploying, and prints the public key that workers must trust.")
final class KeygenCommand extends Subcommand {
    @Parameters(paramLabel = "FILE", description = "The private key. If it exists, only its public key is printed.")
    private Path file = Path.of("");

    @Mixin
    private OutputFormat output = new OutputFormat();

    KeygenCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    public Integer call() {
        Path path = surroundings().folder().resolve(file);
        boolean isNew = !Files.exists(path);
        DeployKey key = isNew ? DeployKey.generate() : DeployKey.read(path);
        if (isNew) {
            key.write(path);
        }
        if (output.isJson()) {
            OutputFormat.print(out(), Map.of("file", file.toString(), "created", isNew, "publicKey", key.publicKey()));
        } else {
            err().println((isNew ? "wrote " : "read ") + file
                    + ". Whoever has it can run any code on the workers that list"
                    + " this line in units.trusted-keys:");
            out().println(key.publicKey());
        }
        return OK;
    }
}
