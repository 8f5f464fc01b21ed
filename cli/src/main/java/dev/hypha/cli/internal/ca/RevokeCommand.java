package dev.hypha.cli.internal.ca;

import dev.hypha.cli.internal.support.Subcommand;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.security.SpiffeId;
import dev.hypha.security.authority.CaDirectory;
import dev.hypha.security.authority.CertificateAuthority;
import dev.hypha.security.authority.Serials;
import java.math.BigInteger;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The `ca revoke` command: revokes certificates.
@Command(
        name = "revoke",
        description = "Revokes all valid certificates of a member, or one certificate by its serial number.",
        footer = {
            "",
            "Nodes refuse the revoked certificates when they have the new crl.pem.",
            "Exit code 0: revoked; 1: refused, because there was nothing to revoke; 2: wrong usage."
        })
final class RevokeCommand extends Subcommand {
    @Parameters(arity = "0..1", paramLabel = "NAME", description = "The node's or client's name.")
    private @Nullable String name;

    @Option(names = "--client", description = "NAME is a client.")
    private boolean client;

    @Option(
            names = "--serial",
            paramLabel = "HEX",
            description = "Revoke only the certificate with this serial" + " number.")
    private @Nullable String serial;

    @Mixin
    private AuthorityFolder folder = new AuthorityFolder();

    RevokeCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    public Integer call() {
        CaDirectory directory = folder.directory(surroundings());
        if ((name == null) == (serial == null)) {
            throw wrong("give either a NAME or --serial");
        }
        if (serial != null) {
            BigInteger number = Serials.parse(serial);
            folder.open(surroundings()).revoke(number);
            out().println("Revoked the certificate with serial " + Serials.text(number) + ".");
        } else {
            SpiffeId id = id(directory.cluster(), client, String.valueOf(name));
            CertificateAuthority authority = folder.open(surroundings());
            List<BigInteger> revoked = authority.revoke(id);
            out().println("Revoked " + revoked.size() + (revoked.size() == 1 ? " certificate of " : " certificates of ")
                    + id + ".");
        }
        out().println("  " + directory.revocationListFile() + "  the new list: copy it to every node");
        return OK;
    }
}
