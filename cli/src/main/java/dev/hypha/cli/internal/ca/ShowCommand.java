package dev.hypha.cli.internal.ca;

import dev.hypha.cli.internal.support.Lifetime;
import dev.hypha.cli.internal.support.Subcommand;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cli.internal.support.Table;
import dev.hypha.security.SpiffeId;
import dev.hypha.security.authority.CaDirectory;
import dev.hypha.security.authority.CertificateRecord;
import dev.hypha.security.authority.PendingJoin;
import dev.hypha.security.authority.Serials;
import dev.hypha.security.internal.KeyIds;
import dev.hypha.security.join.JoinToken;
import dev.hypha.security.pem.Pem;
import java.nio.file.Path;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The `ca show` command: shows an authority and its certificates.
@Command(
        name = "show",
        description = "Shows the authority and the certificates that it issued.",
        footer = {"", "Exit code 0: shown; 1: refused, because there is no authority; 2: wrong usage."})
final class ShowCommand extends Subcommand {
    @Mixin
    private AuthorityFolder folder = new AuthorityFolder();

    @Option(
            names = "--replaces",
            paramLabel = "DIR",
            description = "The folder of a previous authority. Also lists its members that have no certificate"
                    + " of this authority yet.")
    private @Nullable Path replaced;

    ShowCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    public Integer call() {
        CaDirectory directory = folder.directory(surroundings());
        List<X509Certificate> chain = directory.chain();
        Instant now = surroundings().clock().instant();
        out().println("Authority of the cluster " + directory.cluster() + " in " + directory.folder());
        for (X509Certificate certificate : chain) {
            out().println("  certificate  "
                    + certificate.getSubjectX500Principal().getName() + ", until "
                    + Lifetime.text(certificate.getNotAfter().toInstant()));
        }
        out().println("  fingerprint  " + JoinToken.fingerprintText(chain.getLast()));
        out().println("  key          " + KeyIds.of(chain.getFirst()) + ", as errors name it");
        X509CRL list = Pem.revocationLists(directory.revocationListFile()).getFirst();
        out().println("  revocations  list of "
                + Lifetime.text(list.getThisUpdate().toInstant()) + ", until "
                + Lifetime.text(list.getNextUpdate().toInstant()));
        List<CertificateRecord> issued = directory.issued();
        out().println(issued.isEmpty() ? "Nothing issued yet." : "");
        if (!issued.isEmpty()) {
            print(issued, now);
        }
        for (PendingJoin pending : directory.pending()) {
            out().println("A token for " + pending.spec().id() + " waits to be used, until "
                    + Lifetime.text(pending.until()));
        }
        if (replaced != null) {
            printMissing(
                    CaDirectory.at(
                            replaced, surroundings().clock(), surroundings().random()),
                    issued,
                    now);
        }
        return OK;
    }

    /// Prints the members that would be shut out if nobody trusted the previous authority.
    private void printMissing(CaDirectory former, List<CertificateRecord> issued, Instant now) {
        Set<SpiffeId> here = valid(issued, now);
        Set<SpiffeId> missing = new LinkedHashSet<>(valid(former.issued(), now));
        missing.removeAll(here);
        if (missing.isEmpty()) {
            out().println("Every member of " + former.folder() + " has a certificate of this authority.");
        }
        missing.forEach(id -> out().println("Still without a certificate of this authority: " + id));
    }

    private static Set<SpiffeId> valid(List<CertificateRecord> records, Instant now) {
        return records.stream()
                .filter(record -> record.isValid(now))
                .map(record -> record.spec().id())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private void print(List<CertificateRecord> issued, Instant now) {
        Table table = new Table("ROLE", "NAME", "STATE", "UNTIL", "SERIAL", "LABELS");
        for (CertificateRecord record : issued) {
            List<String> labels = record.spec().labels().entrySet().stream()
                    .map(label -> label.getKey() + "=" + label.getValue())
                    .toList();
            table.add(
                    record.spec().id().role().segment(),
                    record.spec().id().name(),
                    state(record, now),
                    Lifetime.text(record.until()),
                    Serials.text(record.serial()),
                    String.join(",", labels));
        }
        table.print(out());
    }

    private static String state(CertificateRecord record, Instant now) {
        if (record.revoked().isPresent()) {
            return "revoked";
        }
        return record.isValid(now) ? "valid" : "ended";
    }
}
