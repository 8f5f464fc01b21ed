package dev.hypha.rollout.internal;

import dev.hypha.spi.internal.Spelling;
import dev.hypha.text.Options;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;

/// The settings of one tenant. Names match regardless of letter case, hyphens and underscores, but two spellings in
/// one map are two settings.
final class Settings {
    private static final int NAME_LENGTH_MAX = 100;

    /// By the bare name, and then by its spelling.
    private final Map<String, SequencedMap<String, Object>> values = new HashMap<>();

    private final Set<String> used = new TreeSet<>();

    /// Adds settings that override the earlier ones.
    void override(Map<String, ?> layer) {
        Set<String> seen = new HashSet<>();
        layer.forEach((name, value) -> {
            SequencedMap<String, Object> spellings =
                    values.computeIfAbsent(Options.bare(name), _ -> new LinkedHashMap<>());
            if (seen.add(Options.bare(name)) && !spellings.containsKey(name.strip())) {
                spellings.clear();
            }
            spellings.putLast(name.strip(), value);
        });
    }

    Optional<Object> get(String name) {
        used.add(Options.bare(name));
        return Optional.ofNullable(values.get(Options.bare(name)))
                .map(spellings -> spellings.getOrDefault(
                        name.strip(), spellings.lastEntry().getValue()));
    }

    /// Warns of a tenant's settings that were not read; one may be a note for people. It suggests a setting that is one
    /// letter away, was read, and that the tenant would silently lack.
    void reviewUnused(Map<String, ?> ofPlan, Map<String, ?> ofTenant, Review review) {
        for (String name : ofTenant.keySet()) {
            String bare = Options.bare(name);
            if (used.contains(bare) || bare.equals("health") || bare.startsWith("health.")) {
                continue;
            }
            Optional<String> meant = used.stream()
                    .filter(each -> !has(ofPlan, bare) && has(ofPlan, each) && !has(ofTenant, each))
                    .filter(each -> isTypingError(bare, each))
                    .findFirst();
            String unused = "nothing uses the tenant's setting '" + Texts.cut(name, NAME_LENGTH_MAX) + "'";
            review.warn(
                    unused + meant.map(each -> "; did you mean '" + each + "'?").orElse("; check its name"));
        }
    }

    private static boolean has(Map<String, ?> settings, String bare) {
        return settings.keySet().stream().map(Options::bare).anyMatch(bare::equals);
    }

    /// Names such as `db1` and `db2` differ on purpose.
    private static boolean isTypingError(String typed, String meant) {
        return Math.min(typed.length(), meant.length()) > 2
                && typed.length() <= NAME_LENGTH_MAX
                && !typed.replaceAll("\\d", "").equals(meant.replaceAll("\\d", ""))
                && Spelling.distance(typed, meant) == 1;
    }
}
