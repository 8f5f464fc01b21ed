package dev.hypha.cli.internal.cert;

import dev.hypha.cli.internal.support.Lifetime;
import dev.hypha.security.CertifiedLabels;
import dev.hypha.security.SecurityRefusal;
import dev.hypha.security.authority.Serials;
import dev.hypha.security.internal.Chains;
import dev.hypha.security.internal.Curves;
import dev.hypha.security.internal.KeyIds;
import dev.hypha.security.internal.RevocationLists;
import dev.hypha.security.join.MemberCredentials;
import dev.hypha.security.pem.Passphrase;
import dev.hypha.security.pem.Pem;
import dev.hypha.security.pem.PemKeys;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The state of one certificate file and of the files beside it.
final class CertificateReport {
    private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
    private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";

    private final Path file;
    private final X509Certificate certificate;
    private final Instant now;
    private final List<String> lines = new ArrayList<>();
    private final List<String> complaints = new ArrayList<>();

    private CertificateReport(Path file, X509Certificate certificate, Instant now) {
        this.file = file;
        this.certificate = certificate;
        this.now = now;
    }

    /// Checks a certificate file.
    ///
    /// @throws SecurityRefusal if a file cannot be read
    static CertificateReport of(Path file, @Nullable Path rootsFile, Passphrase passphrase, Instant now) {
        List<X509Certificate> chain = Pem.certificates(file);
        CertificateReport report = new CertificateReport(file, chain.getFirst(), now);
        report.names();
        Path trusted = rootsFile == null ? file.resolveSibling(MemberCredentials.ROOTS_FILE) : rootsFile;
        List<X509Certificate> roots = Files.exists(trusted) ? Pem.certificates(trusted) : List.of();
        report.chain(chain, roots, trusted);
        report.revocations(chain, roots, file.resolveSibling(MemberCredentials.REVOCATIONS_FILE));
        report.key(file.resolveSibling(MemberCredentials.KEY_FILE), passphrase);
        return report;
    }

    private void names() {
        if (certificate.getBasicConstraints() >= 0) {
            lines.add("authority  " + certificate.getSubjectX500Principal().getName());
        } else {
            try {
                lines.add("identity   " + MemberCredentials.idOf(certificate));
            } catch (SecurityRefusal e) {
                complain("identity   " + e.getMessage(), "it names no member of a cluster");
            }
            lines.add("for        " + purposes());
        }
        Curves.trouble(certificate)
                .ifPresent(trouble -> complain("peers      " + trouble, "some peers refuse its key"));
        lines.add("issuer     " + certificate.getIssuerX500Principal().getName()
                + KeyIds.ofIssuer(certificate).map(key -> ", key " + key).orElse(""));
        lines.add("serial     " + Serials.text(certificate.getSerialNumber()));
        CertifiedLabels.of(certificate).forEach((key, value) -> lines.add("label      " + key + "=" + value));
    }

    private String purposes() {
        List<String> purposes;
        try {
            purposes = certificate.getExtendedKeyUsage();
        } catch (CertificateParsingException e) {
            purposes = null;
        }
        List<String> known = new ArrayList<>();
        if (purposes != null && purposes.contains(SERVER_AUTH)) {
            known.add("being connected to");
        }
        if (purposes != null && purposes.contains(CLIENT_AUTH)) {
            known.add("connecting");
        }
        if (known.isEmpty()) {
            complaints.add("it is for neither end of a connection");
            return "neither end of a connection";
        }
        return String.join(", ", known);
    }

    private void chain(List<X509Certificate> chain, List<X509Certificate> roots, Path rootsFile) {
        if (roots.isEmpty()) {
            complain(
                    "chain      unknown: no " + rootsFile + "; name the authority's file with --ca",
                    "its" + " chain is unknown");
            return;
        }
        if (roots.contains(certificate)) {
            lines.add("chain      it is trusted itself");
            return;
        }
        try {
            Chains.verify(chain, roots, within(chain));
            lines.add("chain      ok, up to " + rootsFile);
            if (roots.size() > 1) {
                roots.forEach(root -> lines.add("trusts     " + TrustCommand.described(root)));
            }
        } catch (GeneralSecurityException e) {
            complain(
                    "chain      WRONG: it does not lead to " + rootsFile + " (" + e.getMessage() + ")",
                    "its chain is wrong");
        }
    }

    /// A time at which the certificate is valid, so that the report mentions its end only once.
    private Instant within(List<X509Certificate> chain) {
        Instant end = chain.getFirst().getNotAfter().toInstant();
        Instant begin = chain.getFirst().getNotBefore().toInstant();
        return now.isAfter(end) ? end : now.isBefore(begin) ? begin : now;
    }

    private void revocations(List<X509Certificate> chain, List<X509Certificate> roots, Path listFile) {
        if (!Files.exists(listFile)) {
            lines.add("revoked    unknown: no " + listFile);
            return;
        }
        List<X509CRL> lists = Pem.revocationLists(listFile);
        for (X509CRL list : lists) {
            Instant next = list.getNextUpdate().toInstant();
            String of = "list of " + Lifetime.text(list.getThisUpdate().toInstant())
                    + (lists.size() == 1 ? "" : " by " + issuer(list, roots));
            if (isRevoked(chain, roots, list)) {
                complain("revoked    YES, " + of, "it is revoked");
            } else if (now.isAfter(next)) {
                complain(
                        "revoked    unknown: the " + of + " was valid until " + Lifetime.text(next)
                                + "; get a fresh one by 'hypha ca crl'",
                        "its revocation list is old");
            } else {
                lines.add("revoked    no, " + of);
            }
        }
    }

    private static String issuer(X509CRL list, List<X509Certificate> roots) {
        return roots.stream()
                .filter(root -> RevocationLists.isOf(list, root))
                .map(root -> "the key " + KeyIds.of(root))
                .findFirst()
                .orElseGet(() -> list.getIssuerX500Principal().getName());
    }

    /// Serial numbers are unique only for one authority, and two authorities may have the same name. So the key of
    /// the list's issuer is compared. Its name is compared only if no certificate of that name is known.
    private static boolean isRevoked(List<X509Certificate> chain, List<X509Certificate> roots, X509CRL list) {
        List<X509Certificate> issuers = new ArrayList<>(chain);
        issuers.addAll(roots);
        return chain.stream().anyMatch(one -> list.getRevokedCertificate(one) != null)
                && (issuers.stream().anyMatch(one -> RevocationLists.isOf(list, one))
                        || issuers.stream()
                                .noneMatch(one -> one.getSubjectX500Principal().equals(list.getIssuerX500Principal())));
    }

    private void key(Path keyFile, Passphrase passphrase) {
        if (!Files.exists(keyFile)) {
            return;
        }
        try {
            PrivateKey key = PemKeys.read(keyFile, passphrase);
            PemKeys.checkPair(key, certificate, keyFile.toString());
            lines.add("key        ok, " + keyFile);
        } catch (SecurityRefusal e) {
            complain("key        WRONG: " + e.getMessage(), "its key is wrong");
        }
    }

    private void complain(String line, String complaint) {
        lines.add(line);
        complaints.add(complaint);
    }

    /// Prints the report.
    ///
    /// @param soon how long before its end a certificate "ends soon"; null for the last quarter of its life
    /// @return whether all is well
    boolean print(PrintWriter out, @Nullable Duration soon) {
        Instant begin = certificate.getNotBefore().toInstant();
        Instant end = certificate.getNotAfter().toInstant();
        Duration threshold = soon == null ? Duration.between(begin, end).dividedBy(4) : soon;
        Duration left = Duration.between(now, end);
        if (left.isNegative()) {
            complaints.addFirst("it ENDED " + Lifetime.text(left) + " ago");
        } else if (now.isBefore(begin)) {
            complaints.addFirst(
                    "it begins in " + Lifetime.text(Duration.between(now, begin)) + "; is the clock right?");
        } else if (left.compareTo(threshold) < 0) {
            complaints.addFirst("it ends SOON, in " + Lifetime.text(left));
        }
        out.println(file + ": "
                + (complaints.isEmpty() ? "well, " + Lifetime.text(left) + " left" : String.join("; ", complaints)));
        out.println("  valid      " + Lifetime.text(begin) + " to " + Lifetime.text(end));
        lines.forEach(line -> out.println("  " + line));
        return complaints.isEmpty();
    }
}
