package dev.hypha.cli.internal.cert;

import dev.hypha.cli.internal.support.Lifetime;
import dev.hypha.cli.internal.support.Subcommand;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.security.SecurityRefusal;
import dev.hypha.security.join.CertificateRenewer;
import dev.hypha.security.join.Enrolment;
import dev.hypha.security.join.JoinClient;
import dev.hypha.security.join.MemberCredentials;
import dev.hypha.security.join.MemberFolder;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The `cert renew` command: fetches a new certificate for a new key, with the certificate that is still valid.
@Command(
        name = "renew",
        description = "Replaces a key and its certificate by new ones, while the old certificate is still valid.",
        footer = {
            "",
            "To keep a certificate valid for good, run this command with --if-due every hour, or with --follow.",
            "Exit code 0: renewed, or not due; 1: refused; 2: wrong usage."
        })
final class RenewCommand extends Subcommand {
    @Parameters(paramLabel = "DIR", description = "The folder with key.pem, cert.pem and ca.pem.")
    private @Nullable Path folder;

    @Option(
            names = "--server",
            paramLabel = "HOST:PORT",
            description = "The address of 'hypha ca serve' (default: the address in the file ca-server, from"
                    + " which the last certificate came).")
    private @Nullable String server;

    @Option(names = "--if-due", description = "Renew only after two thirds of the certificate's life.")
    private boolean ifDue;

    @Option(
            names = "--follow",
            description = "Keep running, and renew the certificate each time it is due," + " until stopped.")
    private boolean follow;

    @Mixin
    private KeyPassphrase passphrase = new KeyPassphrase();

    RenewCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    public Integer call() throws InterruptedException {
        Path place = Path.of(String.valueOf(folder));
        if (follow) {
            return follow(place);
        }
        MemberFolder member = MemberFolder.at(place);
        MemberCredentials current = MemberCredentials.read(place, passphrase.given());
        JoinClient client =
                new JoinClient(surroundings().clock(), surroundings().random());
        Instant due = JoinClient.renewalDue(current.chain().getFirst());
        if (ifDue && surroundings().clock().instant().isBefore(due)) {
            out().println("The certificate of " + current.id() + " is due for renewal at " + Lifetime.text(due) + ".");
            if (server != null || member.server().isPresent()) {
                learn(client, member, current, address(member));
            }
            return OK;
        }
        String address = address(member);
        MemberCredentials renewed = client.renew(current, address);
        member.renew(renewed, passphrase.given(), surroundings().random());
        member.remember(address);
        out().println("Renewed the certificate of " + renewed.id() + ", until "
                + Lifetime.text(renewed.chain().getFirst().getNotAfter().toInstant()) + ".");
        learn(client, member, renewed, address);
        return OK;
    }

    /// Fetches the revocation list. A failure is only reported, because the certificate matters more here.
    private void learn(JoinClient client, MemberFolder member, MemberCredentials current, String address)
            throws InterruptedException {
        try {
            var _ = member.learn(client.revocations(current, address), current.chain());
        } catch (SecurityRefusal e) {
            err().println("hypha: the revocation list was not updated: " + e.getMessage());
        }
    }

    private Integer follow(Path place) throws InterruptedException {
        MemberCredentials current = MemberCredentials.read(place, passphrase.given());
        String address = address(MemberFolder.at(place));
        try (CertificateRenewer renewer = new CertificateRenewer(
                place,
                Optional.ofNullable(server),
                passphrase.given(),
                surroundings().clock(),
                surroundings().random())) {
            out().println("Keeps the certificate of " + current.id() + " valid, from " + address + ".");
            out().flush();
            renewer.start().awaitEnd();
        }
        return OK;
    }

    private String address(MemberFolder member) {
        if (server != null) {
            return server;
        }
        return member.server()
                .orElseThrow(() -> wrong("there is no file " + Enrolment.SERVER_FILE + " in " + folder
                        + " with the address of the authority's server; give --server"));
    }
}
