package dev.hypha.console.spi;

import dev.hypha.NodeId;
import java.util.Locale;
import java.util.Optional;

/// A [Finding] with an identity, which stays the same while its texts change. Alerts follow findings by it.
///
/// @param rule the kind of finding, such as `node-down`; `docs/alerts.md` lists those that notify
/// @param subject tells it from other findings of its rule
/// @param node the node that it is about, if it is about one
/// @param function the function that it is about, if it is about one
/// @param count how many things it counts, such as failed attempts; otherwise 1
/// @param finding what it says now
public record KeyedFinding(
        String rule, String subject, Optional<NodeId> node, Optional<String> function, long count, Finding finding) {

    /// Identifies a finding of a library by its severity and its link.
    ///
    /// @param finding the finding
    /// @return one of the rule `library-failing`, `library-slow` or `library-unusual`
    public static KeyedFinding of(Finding finding) {
        String rule = "library-" + finding.severity().name().toLowerCase(Locale.ROOT);
        return new KeyedFinding(rule, finding.link(), Optional.empty(), Optional.empty(), 1, finding);
    }

    /// The identity.
    ///
    /// @return the rule and the subject
    public String key() {
        return rule + " " + subject;
    }
}
