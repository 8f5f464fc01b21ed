package dev.hypha.security.policy;

import dev.hypha.NodeLabels;
import dev.hypha.Selector.Requirement;
import dev.hypha.spi.internal.Spelling;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/// Finds the parts of a policy's rules that are valid, and most likely typing errors.
final class PolicyReview {
    private final Set<String> allowedClusters = new TreeSet<>();
    private final Set<String> givenLabels = new TreeSet<>();

    /// A flaw and its place in a rule.
    ///
    /// @param field the key in a policy file
    /// @param index the position in the field's list from 0, or 0 if it is no list
    /// @param what the rest of a sentence about that place
    /// @param opensAccess whether the policy must be refused for it
    record Finding(String field, int index, String what, boolean opensAccess) {}

    PolicyReview(List<Rule> rules, Map<?, Map<String, String>> nodeLabels) {
        rules.stream()
                .filter(rule -> rule.effect() == Rule.Effect.ALLOW)
                .flatMap(rule -> rule.principals().stream())
                .forEach(pattern -> PrincipalPatterns.cluster(pattern).ifPresent(allowedClusters::add));
        nodeLabels.values().forEach(labels -> givenLabels.addAll(labels.keySet()));
    }

    List<Finding> of(Rule rule) {
        List<Finding> found = new ArrayList<>();
        found.addAll(ofList(
                rule,
                "principals",
                rule.principals(),
                each -> PrincipalPatterns.flaw(each).or(() -> ofCluster(each, rule))));
        found.addAll(ofList(
                rule,
                "functions",
                Condition.functionsIn(rule.functions()),
                each -> FunctionPatterns.flaw(each).or(() -> FunctionPatterns.ofOperation(each, rule))));
        found.addAll(ofCondition(
                rule,
                Condition.OWNERS,
                each -> each.text().equals(Condition.SELF) ? Optional.empty() : PrincipalPatterns.flaw(each)));
        found.addAll(ofCondition(rule, Condition.STEP_OF, FunctionPatterns::flaw));
        found.addAll(ofCondition(rule, Condition.SIGNALS, PolicyReview::ofSignal));
        found.addAll(ofCondition(rule, Condition.PATHS, PolicyReview::ofPath));
        found.addAll(ofCondition(rule, Condition.SHOWS, PolicyReview::ofShown));
        List<Requirement> selector = rule.nodes().requirements();
        selector.stream()
                .flatMap(each -> contradiction(each, selector).stream())
                .findFirst()
                .or(() -> selector.stream()
                        .flatMap(each -> ofLabel(each).stream())
                        .findFirst())
                .ifPresent(flaw -> found.add(new Finding(
                        "node-labels",
                        0,
                        "is '" + rule.nodes() + "', " + flaw.what(),
                        flaw.opensAccess(rule.effect()))));
        return found;
    }

    private static List<Finding> ofCondition(Rule rule, Condition condition, Function<Glob, Optional<Flaw>> check) {
        return ofList(rule, condition.key(), condition.valuesIn(rule.functions()), check);
    }

    private static Optional<Flaw> ofSignal(Glob pattern) {
        return pattern.text().startsWith("!") ? Optional.of(Flaw.NEGATED) : Optional.empty();
    }

    private static Optional<Flaw> ofShown(Glob pattern) {
        return pattern.matches("arguments") || pattern.matches("result")
                ? Optional.empty()
                : Optional.of(Flaw.useless("only arguments and result can be shown; write one of these words"));
    }

    private static Optional<Flaw> ofPath(Glob pattern) {
        String text = pattern.text();
        if (text.startsWith("!")) {
            return Optional.of(Flaw.NEGATED);
        } else if (!text.matches("(?s)(\\*|/|\\p{Alnum}+:/).*")) {
            return Optional.of(Flaw.useless("a path must be absolute, as /data/orders and s3://shop/orders are"));
        }
        return text.matches("(?s).*/\\.\\.?(/.*)?")
                ? Optional.of(Flaw.useless("paths are compared without . and ..; write the folder's own path"))
                : Optional.empty();
    }

    private static List<Finding> ofList(
            Rule rule, String field, List<Glob> patterns, Function<Glob, Optional<Flaw>> check) {
        boolean deniesAll = rule.effect() == Rule.Effect.DENY && patterns.contains(Glob.ANY);
        List<Finding> found = new ArrayList<>();
        for (int i = 0; i < patterns.size(); i++) {
            Optional<Flaw> flaw = check.apply(patterns.get(i));
            if (flaw.isPresent()) {
                String what = "is '" + patterns.get(i) + "', " + flaw.get().what();
                found.add(new Finding(field, i, what, !deniesAll && flaw.get().opensAccess(rule.effect())));
            }
        }
        return found;
    }

    private Optional<Flaw> ofCluster(Glob principal, Rule rule) {
        return PrincipalPatterns.cluster(principal)
                .filter(cluster -> rule.effect() == Rule.Effect.DENY)
                .filter(cluster -> !allowedClusters.isEmpty() && !allowedClusters.contains(cluster))
                .map(cluster -> Flaw.doubtful("the rules that allow name only the clusters " + allowedClusters));
    }

    /// Finds a label that no value satisfies, as in `zone=a, zone=b`.
    private static Optional<Flaw> contradiction(Requirement one, List<Requirement> selector) {
        List<Map<String, String>> candidates = switch (one.operator()) {
            case IN ->
                one.values().stream().map(value -> Map.of(one.key(), value)).toList();
            case DOES_NOT_EXIST -> List.of(Map.of());
            default -> List.of();
        };
        boolean isPossible = candidates.isEmpty()
                || candidates.stream()
                        .anyMatch(labels -> selector.stream()
                                .filter(each -> each.key().equals(one.key()))
                                .allMatch(each -> each.matches(labels)));
        return isPossible
                ? Optional.empty()
                : Optional.of(Flaw.useless("a comma means 'and', and no node has such a label; for one of several"
                        + " values write '" + one.key() + " in (a, b)'"));
    }

    private Optional<Flaw> ofLabel(Requirement requirement) {
        String key = requirement.key();
        if (requirement.values().contains("")) {
            return Optional.of(Flaw.doubtful("it compares " + key + " with the empty text; add the value"));
        }
        return givenLabels.stream()
                .filter(given -> !givenLabels.contains(key))
                .filter(given -> Spelling.distance(key, given) <= 2 || given.equals(NodeLabels.RESTRICTED_PREFIX + key))
                .findFirst()
                .map(given -> Flaw.doubtful("the label that this policy gives to nodes is " + given));
    }
}
