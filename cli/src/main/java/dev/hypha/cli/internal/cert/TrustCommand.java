package dev.hypha.cli.internal.cert;

import dev.hypha.cli.internal.support.Lifetime;
import dev.hypha.cli.internal.support.Subcommand;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.security.SecurityRefusal;
import dev.hypha.security.internal.KeyIds;
import dev.hypha.security.join.JoinToken;
import dev.hypha.security.join.MemberCredentials;
import dev.hypha.security.join.MemberFolder;
import dev.hypha.security.pem.Pem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The `cert trust` command: shows and changes the authorities that members trust.
@Command(
        name = "trust",
        description = "Shows which authorities members trust, and adds or removes some.",
        footer = {
            "",
            "AUTHORITY is a folder of 'hypha ca' or of a member, or a PEM file. The crl.pem beside it is added too.",
            "A running node applies the change within seconds.",
            "Exit code 0: done; 1: refused, because a member's own certificate would become invalid; 2: wrong usage."
        })
final class TrustCommand extends Subcommand {
    @Parameters(arity = "1..*", paramLabel = "DIR", description = "Folders of members, with a ca.pem.")
    private List<Path> members = List.of();

    @Option(names = "--add", paramLabel = "AUTHORITY", description = "Trust this authority in addition to the others.")
    private List<Path> added = List.of();

    @Option(names = "--drop", paramLabel = "AUTHORITY", description = "Stop trusting this authority.")
    private List<Path> dropped = List.of();

    TrustCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    public Integer call() {
        List<X509Certificate> more = new ArrayList<>();
        List<X509CRL> lists = new ArrayList<>();
        for (Path each : added) {
            more.addAll(roots(each));
            Path beside = file(each).resolveSibling(MemberCredentials.REVOCATIONS_FILE);
            if (Files.exists(beside)) {
                lists.addAll(Pem.revocationLists(beside));
            }
        }
        List<X509Certificate> less = dropped.stream()
                .flatMap(each -> roots(each).stream())
                .filter(root -> !more.contains(root))
                .toList();
        for (Path each : members) {
            if (!Files.isDirectory(each)) {
                throw wrong("there is no folder " + each + "; name those that have a member's ca.pem");
            }
            MemberFolder member = MemberFolder.at(each);
            if (!more.isEmpty()) {
                member.trust(more, lists);
            }
            for (X509Certificate root : less) {
                var _ = member.distrust(root); // changes nothing for a member that did not trust it
            }
            out().println(each + " trusts");
            member.trusted().forEach(root -> out().println("  " + described(root)));
        }
        return OK;
    }

    /// Only roots: members send intermediate authorities along with their certificates.
    private static List<X509Certificate> roots(Path authority) {
        List<X509Certificate> all = Pem.certificates(file(authority));
        List<X509Certificate> roots = all.stream()
                .filter(one -> one.getBasicConstraints() >= 0
                        && one.getSubjectX500Principal().equals(one.getIssuerX500Principal()))
                .toList();
        if (!roots.isEmpty()) {
            return roots;
        }
        if (all.stream().anyMatch(one -> one.getBasicConstraints() < 0)) {
            throw new SecurityRefusal(
                    "HYP-SEC-023",
                    file(authority) + " has a member's certificate, not an authority's; name the ca.pem beside it");
        }
        return all;
    }

    private static Path file(Path authority) {
        return Files.isDirectory(authority) ? authority.resolve(MemberCredentials.ROOTS_FILE) : authority;
    }

    /// Describes an authority in one line that distinguishes it from others of the same name.
    static String described(X509Certificate root) {
        return root.getSubjectX500Principal().getName() + ", until "
                + Lifetime.text(root.getNotAfter().toInstant()) + ", key " + KeyIds.of(root) + ", fingerprint "
                + JoinToken.fingerprintText(root);
    }
}
