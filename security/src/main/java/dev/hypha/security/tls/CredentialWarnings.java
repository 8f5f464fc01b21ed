package dev.hypha.security.tls;

import dev.hypha.security.internal.Curves;
import dev.hypha.security.internal.KeyIds;
import dev.hypha.security.internal.RevocationLists;
import dev.hypha.security.internal.Spans;
import dev.hypha.spi.internal.NodeLog;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;

/// Logs warnings before certificates expire, when revocation lists are old or missing, and when some peers cannot
/// verify a key. Each warning is logged once a day.
final class CredentialWarnings {
    private static final Logger LOG = NodeLog.of(MutualTls.class);
    private static final Duration PAUSE = Duration.ofDays(1);
    /// A certificate is normally renewed when a third of its lifetime is left; if only a fifth is left, something
    /// is wrong.
    private static final int LAST_PART = 5;

    private final InstantSource clock;
    private final Map<Object, Instant> warned = new HashMap<>();

    CredentialWarnings(InstantSource clock) {
        this.clock = clock;
    }

    /// Checks all parts of the credentials and logs the warnings that are due.
    synchronized void look(TlsCredentials credentials) {
        Instant now = clock.instant();
        Stream.concat(credentials.chain().stream(), credentials.roots().stream())
                .forEach(each -> warning(each, now).ifPresent(text -> warn(each, text, now)));
        Curves.trouble(credentials.certificate())
                .ifPresent(trouble -> warn(
                        credentials.certificate().getPublicKey(),
                        "HYP-SEC-038 " + Certificates.describe(credentials.certificate())
                                + " is not accepted by all peers: " + trouble,
                        now));
        for (X509CRL list : credentials.revocations()) {
            warning(list, now)
                    .filter(_ -> !isOfFormerRoot(list, credentials.roots()))
                    .ifPresent(text -> warn(list, text, now));
        }
        withoutList(credentials).forEach(root -> warn(List.of(root), noList(root), now));
    }

    /// Trusted roots whose list is missing while another root has one: perhaps one list has replaced the other by
    /// mistake.
    static List<X509Certificate> withoutList(TlsCredentials credentials) {
        List<X509Certificate> without = credentials.roots().stream()
                .filter(root -> credentials.revocations().stream().noneMatch(list -> RevocationLists.isOf(list, root)))
                .toList();
        return without.size() < credentials.roots().size() ? without : List.of();
    }

    private static String noList(X509Certificate root) {
        return "HYP-SEC-017 there is no revocation list of the trusted authority '"
                + root.getSubjectX500Principal().getName() + "' with the key " + KeyIds.of(root)
                + ", but one of another: nodes that it revoked are admitted; put the lists of all authorities"
                + " into the file, one after the other";
    }

    /// Whether a list was signed by an authority that has the same name as a trusted one but another key: that
    /// authority was trusted before.
    static boolean isOfFormerRoot(X509CRL list, Set<X509Certificate> roots) {
        return roots.stream().anyMatch(root -> root.getSubjectX500Principal().equals(list.getIssuerX500Principal()))
                && roots.stream().noneMatch(root -> RevocationLists.isOf(list, root));
    }

    private void warn(Object about, String text, Instant now) {
        Instant last = warned.getOrDefault(about, Instant.MIN);
        if (last.isBefore(now.minus(PAUSE)) || last.equals(Instant.MIN)) {
            warned.put(about, now);
            LOG.warn(text);
        }
    }

    static Optional<String> warning(X509Certificate certificate, Instant now) {
        Instant begins = certificate.getNotBefore().toInstant();
        Instant ends = certificate.getNotAfter().toInstant();
        Duration left = Duration.between(now, ends);
        // Dividing a Duration initializes BigDecimal, which takes 20 ms of a start.
        if (left.multipliedBy(LAST_PART).compareTo(Duration.between(begins, ends)) > 0) {
            return Optional.empty();
        }
        String when = left.isNegative()
                ? " has expired at " + ends + ": peers refuse it"
                : " expires at " + ends + ", in " + Spans.text(left);
        return Optional.of("HYP-SEC-016 " + Certificates.describe(certificate) + when
                + "; put a renewed one into its file; no restart is needed");
    }

    private static Optional<String> warning(X509CRL list, Instant now) {
        if (list.getNextUpdate() == null || now.isBefore(list.getNextUpdate().toInstant())) {
            return Optional.empty();
        }
        return Optional.of("HYP-SEC-017 the revocation list of '"
                + list.getIssuerX500Principal().getName() + "' should have been replaced by "
                + list.getNextUpdate().toInstant()
                + ": its revocations stay in force, later ones are not known; put a new one into its file");
    }
}
