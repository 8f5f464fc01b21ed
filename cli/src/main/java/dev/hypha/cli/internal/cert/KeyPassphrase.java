package dev.hypha.cli.internal.cert;

import dev.hypha.security.pem.Passphrase;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The option for the passphrase of a member's key.
final class KeyPassphrase {
    @Option(
            names = "--key-passphrase-file",
            paramLabel = "FILE",
            description = "A file of mode 0600 whose first line is the passphrase of the private key.")
    private @Nullable Path file;

    /// The passphrase, or [Passphrase#NONE].
    Passphrase given() {
        return file == null ? Passphrase.NONE : Passphrase.read(file);
    }
}
