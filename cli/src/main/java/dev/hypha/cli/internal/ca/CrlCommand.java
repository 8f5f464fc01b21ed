package dev.hypha.cli.internal.ca;

import dev.hypha.cli.internal.support.Lifetime;
import dev.hypha.cli.internal.support.Subcommand;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.security.authority.CaDirectory;
import java.security.cert.X509CRL;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// The `ca crl` command: issues a new revocation list.
@Command(
        name = "crl",
        description = "Issues a new revocation list. A list is valid for a week.",
        footer = {"", "Exit code 0: issued; 1: refused; 2: wrong usage."})
final class CrlCommand extends Subcommand {
    @Mixin
    private AuthorityFolder folder = new AuthorityFolder();

    CrlCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    public Integer call() {
        CaDirectory directory = folder.directory(surroundings());
        X509CRL list = folder.open(surroundings()).crl();
        out().println("Issued a revocation list, valid until "
                + Lifetime.text(list.getNextUpdate().toInstant()) + ".");
        out().println("  " + directory.revocationListFile());
        return OK;
    }
}
