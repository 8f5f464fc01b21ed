package dev.hypha.security.policy;

import dev.hypha.security.Identity;
import dev.hypha.security.SpiffeId;
import dev.hypha.spi.internal.Spelling;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds typing errors in patterns for identities. A provider of security may give identities of other schemes than
/// Hypha's own, so little is assumed about those.
final class PrincipalPatterns {
    private static final String SPIFFE = "spiffe://";
    private static final String OWN = "hypha:";

    private PrincipalPatterns() {}

    static Optional<Flaw> flaw(Glob pattern) {
        String text = pattern.text();
        String scheme = text.substring(0, Math.max(text.indexOf(':'), 0));
        if (text.startsWith("!")) {
            return Optional.of(Flaw.NEGATED);
        } else if (text.matches("(?s).*[,;|].*(spiffe|hypha):.*")) {
            return Optional.of(Flaw.useless("make each pattern an entry of its own, in quotes of its own"));
        } else if (!scheme.matches("[A-Za-z0-9+.*_-]*")) {
            return Optional.of(
                    Flaw.useless("it begins with quotes or other signs; use one pair of straight quotes, \"...\""));
        } else if (text.startsWith(SPIFFE)) {
            return ofCertificate(text.substring(SPIFFE.length()));
        } else if (text.startsWith(OWN)) {
            return ofPlaintext(pattern);
        } else if (!scheme.contains("*") && !text.matches("spiffe:/?\\*")) {
            String lower = scheme.toLowerCase(Locale.ROOT);
            if (Spelling.distance(lower, "spiffe") <= 2 || Spelling.distance(lower, "hypha") <= 1) {
                return Optional.of(Flaw.useless("identities begin with " + SPIFFE + " or " + OWN));
            }
        }
        return Optional.empty();
    }

    private static Optional<Flaw> ofCertificate(String rest) {
        String[] parts = rest.split("/", -1);
        String form = "an identity is spiffe://CLUSTER/node/NAME or spiffe://CLUSTER/client/NAME";
        if (!parts[0].matches("[a-z0-9._*-]+")) {
            return Optional.of(Flaw.useless("the name of a cluster has only the characters a-z 0-9 . _ -"));
        } else if (!Stream.of(parts).allMatch(part -> part.matches("[A-Za-z0-9._*-]+"))) {
            return Optional.of(Flaw.useless(form + ", and NAME has only the characters a-z A-Z 0-9 . _ -"));
        } else if (parts.length > 3) { // as other issuers of SPIFFE identities have them
            return Optional.of(Flaw.doubtful(form));
        }
        boolean hasRole = parts.length == 1
                || Stream.of(SpiffeId.Role.values())
                        .anyMatch(role -> new Glob(parts[1] + "/").matches(role.segment() + "/"));
        boolean hasName = parts.length == 3 || rest.endsWith("*");
        return hasRole && hasName ? Optional.empty() : Optional.of(Flaw.useless(form));
    }

    private static Optional<Flaw> ofPlaintext(Glob pattern) {
        List<Identity> known = List.of(Identity.ANONYMOUS, Identity.LOCAL, Identity.ofUser("NAME"));
        boolean isUser = pattern.text().matches(OWN + "[^/]*/.+")
                && new Glob(pattern.text().replaceFirst("/.*", "/"))
                        .matches(Identity.ofUser("").uri());
        return isUser || known.stream().anyMatch(each -> pattern.matches(each.uri()))
                ? Optional.empty()
                : Optional.of(Flaw.useless("the identities without a certificate are " + known));
    }

    /// The cluster that a pattern is limited to, if there is one.
    static Optional<String> cluster(Glob pattern) {
        return Optional.of(pattern.text())
                .filter(text -> text.matches(SPIFFE + "[^/*]+/.*"))
                .map(text -> text.substring(SPIFFE.length(), text.indexOf('/', SPIFFE.length())));
    }
}
