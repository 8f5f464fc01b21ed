package dev.hypha.cli.internal.ca;

import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.security.SecurityRefusal;
import dev.hypha.security.authority.CaDirectory;
import dev.hypha.security.authority.CertificateAuthority;
import dev.hypha.security.pem.Passphrase;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options for an authority's folder and passphrase.
final class AuthorityFolder {
    private static final String ENCRYPTED = "HYP-SEC-024";

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "The authority's folder (default: hypha-ca in the current folder).")
    private @Nullable Path dir;

    @Option(
            names = "--passphrase-file",
            paramLabel = "FILE",
            description = "A file of mode 0600 whose first line is the passphrase of the authority's key."
                    + " Without it the command asks.")
    private @Nullable Path passphraseFile;

    CaDirectory directory(Surroundings surroundings) {
        Path folder = dir == null ? surroundings.folder().resolve("hypha-ca") : dir;
        return CaDirectory.at(folder, surroundings.clock(), surroundings.random());
    }

    /// The passphrase from the given file, if there is one.
    Optional<Passphrase> given() {
        return Optional.ofNullable(passphraseFile).map(Passphrase::read);
    }

    /// Opens the authority. If its key is encrypted and no file was given, asks the user for the passphrase.
    CertificateAuthority open(Surroundings surroundings) {
        CaDirectory directory = directory(surroundings);
        Optional<Passphrase> passphrase = given();
        if (passphrase.isPresent()) {
            return directory.open(passphrase.get());
        }
        try {
            return directory.open(Passphrase.NONE);
        } catch (SecurityRefusal e) {
            if (!e.code().equals(ENCRYPTED)) {
                throw e;
            }
            return directory.open(ask(surroundings, "Passphrase of " + directory.folder() + ": ")
                    .orElseThrow(() -> e));
        }
    }

    /// Asks for a passphrase; empty without a terminal.
    static Optional<Passphrase> ask(Surroundings surroundings, String question) {
        return surroundings.prompt().ask(question).map(answer -> {
            try {
                return Passphrase.of(answer);
            } finally {
                Arrays.fill(answer, '\0');
            }
        });
    }
}
