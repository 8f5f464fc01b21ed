package dev.hypha.cli.internal.ca;

import dev.hypha.cli.internal.cert.NewKeyFolder;
import dev.hypha.cli.internal.support.Subcommand;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.security.join.CertificateRequest;
import dev.hypha.security.join.MemberCredentials;
import dev.hypha.security.pem.Passphrase;
import dev.hypha.security.pem.PemFiles;
import dev.hypha.security.pem.PemKeys;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The `ca csr` command: makes a key that stays on this machine, and a request for its certificate.
@Command(
        name = "csr",
        description = "Makes a key on this machine, and a request for its certificate to take to the authority.",
        footer = {
            "",
            "Then, where the authority is: hypha ca sign NAME.csr NAME",
            "Exit code 0: made; 1: refused; 2: wrong usage."
        })
final class CsrCommand extends Subcommand {
    @Parameters(paramLabel = "NAME", description = "The node's or client's name, such as worker-1.")
    private @Nullable String name;

    @Mixin
    private NewKeyFolder folder = new NewKeyFolder();

    @Option(
            names = "--key-passphrase-file",
            paramLabel = "FILE",
            description = "A file of mode 0600 whose first line is the passphrase for the new key.")
    private @Nullable Path keyPassphraseFile;

    CsrCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    public Integer call() {
        String known = id("checked", false, String.valueOf(name)).name();
        Path target = folder.of(surroundings(), known);
        Path key = target.resolve(MemberCredentials.KEY_FILE);
        CertificateRequest request = CertificateRequest.create(surroundings().random());
        PemFiles.createFolder(target);
        PemFiles.writeSecret(
                key,
                keyPassphraseFile == null
                        ? PemKeys.text(request.key())
                        : PemKeys.text(
                                request.key(),
                                Passphrase.read(keyPassphraseFile),
                                surroundings().random()));
        Path file = target.resolve(known + ".csr");
        PemFiles.write(file, request.text());
        out().println("Made a key and a request.");
        out().println("  " + key + "  the private key: keep it on this machine");
        out().println("  " + file + "  the request; where the authority is, run: hypha ca sign " + known + ".csr "
                + known);
        return OK;
    }
}
