package dev.hypha.security.policy;

import dev.hypha.NodeLabels;
import dev.hypha.Selector;
import dev.hypha.security.Identity;
import dev.hypha.security.Permission;
import dev.hypha.security.SpiffeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Creates a [Policy] from a YAML text, and collects all problems.
final class PolicyReader {
    private static final String RULES = "rules";
    private static final String NODES = "nodes";
    private static final Set<String> RULE_KEYS = Set.of(
            "name",
            "effect",
            "principals",
            "permissions",
            "functions",
            "node-labels",
            Condition.OWNERS.key(),
            Condition.SIGNALS.key(),
            Condition.STEP_OF.key(),
            Condition.PATHS.key(),
            Condition.SHOWS.key());
    private static final String FUNCTION_FORMS = "the name of a function, or a pattern such as shop.Orders.*";
    private static final String PRINCIPAL_FORMS =
            "an identity such as spiffe://shop/node/worker-1, a pattern such as" + " spiffe://shop/node/*, or *";

    private final YamlTree tree;

    /// The valid rules, each with its fields.
    private final Map<Rule, Map<String, YamlTree.Entry>> rules = new LinkedHashMap<>();

    private PolicyReader(YamlTree tree) {
        this.tree = tree;
    }

    /// @param name the name of the file, for messages
    /// @param warnings receives the flaws that give nobody more rights
    /// @throws PolicyException with every problem
    static Policy read(String name, String text, Consumer<String> warnings) {
        YamlTree tree = new YamlTree(name, warnings);
        Policy policy = new PolicyReader(tree).read(tree.root(text));
        tree.check();
        return policy;
    }

    private Policy read(Map<String, YamlTree.Entry> root) {
        tree.refuseOthers(root, Set.of(Condition.VERSION.key(), RULES, NODES));
        boolean hasVersion = Optional.ofNullable(root.get(Condition.VERSION.key()))
                .filter(this::isLatestVersion)
                .isPresent();
        Map<Identity, Map<String, String>> nodes = new LinkedHashMap<>();
        YamlTree.@Nullable Entry rulesEntry = root.get(RULES);
        if (rulesEntry != null) {
            readRules(rulesEntry);
        }
        YamlTree.@Nullable Entry nodesEntry = root.get(NODES);
        if (nodesEntry != null) {
            tree.mapping(nodesEntry).forEach((identity, labels) -> readNode(identity, labels, nodes));
        }
        List<Rule> valid = List.copyOf(rules.keySet());
        PolicyReview review = new PolicyReview(valid, nodes);
        rules.forEach((rule, fields) -> review.of(rule).forEach(finding -> report(finding, fields)));
        List<Rule> versioned = hasVersion ? valid.stream().map(Rule::versioned).toList() : valid;
        return tree.isGood() ? new Policy(versioned, nodes) : Policy.NOTHING;
    }

    private boolean isLatestVersion(YamlTree.Entry entry) {
        String version = tree.text(entry).orElse("1");
        boolean isLatest = version.equals(String.valueOf(Policy.VERSION));
        if (!isLatest && !version.equals("1")) {
            tree.problem(
                    entry, "must be 1 or 2, was '" + version + "'; a later version needs a later release of Hypha");
        }
        return isLatest;
    }

    private void report(PolicyReview.Finding finding, Map<String, YamlTree.Entry> fields) {
        YamlTree.Entry field = Objects.requireNonNull(fields.get(finding.field()));
        YamlTree.Entry place = field.isList() ? tree.sequence(field, "a list").get(finding.index()) : field;
        if (finding.opensAccess()) {
            tree.problem(place, finding.what());
        } else {
            tree.warning(place, finding.what());
        }
    }

    private void readRules(YamlTree.Entry entry) {
        Map<String, String> places = new HashMap<>();
        for (YamlTree.Entry each : tree.sequence(entry, "a list of rules, each with name, effect and principals")) {
            Map<String, YamlTree.Entry> fields = tree.mapping(each);
            tree.refuseOthers(fields, RULE_KEYS);
            rule(each, fields).ifPresent(rule -> rules.put(rule, fields));
            YamlTree.@Nullable Entry name = fields.get("name");
            if (name != null) {
                tree.text(name).ifPresent(text -> {
                    @Nullable String before = places.putIfAbsent(text, name.place());
                    if (before != null) {
                        tree.problem(name, "is '" + text + "', as is " + before + "; the names of rules must differ");
                    }
                });
            }
        }
    }

    private Optional<Rule> rule(YamlTree.Entry entry, Map<String, YamlTree.Entry> fields) {
        int before = tree.problems();
        Optional<String> name = required(entry, fields, "name").flatMap(tree::text);
        Optional<Rule.Effect> effect = required(entry, fields, "effect").flatMap(this::effect);
        List<Glob> principals = required(entry, fields, "principals")
                .map(field -> list(field, PRINCIPAL_FORMS, PolicyReader::principal))
                .orElse(List.of());
        Set<Permission> permissions = new HashSet<>(Optional.ofNullable(fields.get("permissions"))
                .map(field -> list(field, "one of " + words(), PolicyReader::permission))
                .orElse(List.of(Permission.CALL)));
        List<Glob> functions = new ArrayList<>(Optional.ofNullable(fields.get("functions"))
                .map(field -> list(field, FUNCTION_FORMS, Glob::new))
                .orElse(List.of()));
        checkFunctions(entry, fields, permissions);
        functions.addAll(conditions(fields, permissions));
        Selector nodes = Optional.ofNullable(fields.get("node-labels"))
                .flatMap(this::selector)
                .orElse(Selector.ALL);
        return tree.problems() > before
                ? Optional.empty()
                : Optional.of(
                        new Rule(name.orElseThrow(), effect.orElseThrow(), principals, permissions, functions, nodes));
    }

    private void checkFunctions(YamlTree.Entry entry, Map<String, YamlTree.Entry> fields, Set<Permission> permissions) {
        boolean aboutFunctions = permissions.stream().anyMatch(Rule::isAboutFunctions);
        YamlTree.@Nullable Entry functions = fields.get("functions");
        if (aboutFunctions && functions == null && !fields.containsKey(Condition.PATHS.key())) {
            tree.problem(entry, "has no 'functions'; say which may be called, \"*\" for all");
        } else if (functions != null && permissions.equals(Set.of(Permission.DRAIN))) {
            tree.problem(functions, "has no effect for the permission drain; remove it");
        }
    }

    private List<Glob> conditions(Map<String, YamlTree.Entry> fields, Set<Permission> permissions) {
        List<Glob> entries = new ArrayList<>();
        YamlTree.@Nullable Entry owners = fields.get(Condition.OWNERS.key());
        if (owners != null) {
            entries.addAll(list(
                    owners,
                    "self, or " + PRINCIPAL_FORMS,
                    text -> Condition.OWNERS.entry(
                            text.equals(Condition.SELF) ? text : principal(text).text())));
        }

        List<Condition> kinds = Stream.of(Condition.SIGNALS, Condition.STEP_OF, Condition.PATHS, Condition.SHOWS)
                .filter(each -> fields.containsKey(each.key()))
                .toList();
        for (Condition each : kinds) {
            YamlTree.Entry field = Objects.requireNonNull(fields.get(each.key()));
            entries.addAll(list(field, "a name, or a pattern with *", each::entry));
            if (each != kinds.getFirst()) {
                tree.problem(field, "cannot stand beside '" + kinds.getFirst().key() + "'; give it a rule of its own");
            } else if (!permissions.isEmpty() && !permissions.equals(Set.of(Permission.CALL))) {
                tree.problem(field, "goes only with the permission call; give the other permissions another rule");
            }
        }
        return entries;
    }

    private Optional<YamlTree.Entry> required(YamlTree.Entry entry, Map<String, YamlTree.Entry> fields, String key) {
        YamlTree.@Nullable Entry field = fields.get(key);
        if (field == null) {
            tree.problem(entry, "has no '" + key + "'");
        }
        return Optional.ofNullable(field);
    }

    private <T> List<T> list(YamlTree.Entry field, String allowed, Function<String, T> parser) {
        List<T> values = new ArrayList<>();
        List<YamlTree.Entry> entries = tree.sequence(field, "a list, in which each entry is " + allowed);
        if (entries.isEmpty() && field.isList()) {
            tree.problem(field, "is empty, so the rule applies to nothing; add " + allowed + ", or remove the rule");
        }
        for (YamlTree.Entry each : entries) {
            tree.text(each).ifPresent(text -> {
                try {
                    values.add(parser.apply(text));
                } catch (IllegalArgumentException e) {
                    tree.problem(each, "must be " + allowed + ", was '" + text + "'");
                }
            });
        }
        return values;
    }

    private Optional<Rule.Effect> effect(YamlTree.Entry field) {
        Optional<String> text = tree.text(field);
        return text.flatMap(word -> switch (word) {
            case "allow" -> Optional.of(Rule.Effect.ALLOW);
            case "deny" -> Optional.of(Rule.Effect.DENY);
            default -> {
                tree.problem(field, "must be allow or deny, was '" + word + "'");
                yield Optional.empty();
            }
        });
    }

    private Optional<Selector> selector(YamlTree.Entry field) {
        Optional<String> text = tree.text(field);
        try {
            return text.map(Selector::parse);
        } catch (IllegalArgumentException e) {
            tree.problem(field, "must be a selector such as 'zone in (eu-1, eu-2), gpu': " + e.getMessage());
            return Optional.empty();
        }
    }

    /// Parses the pattern of a principal. Refuses a pattern that can match nothing, or more than it seems to.
    private static Glob principal(String text) {
        Glob glob = new Glob(text);
        if (glob.equals(Glob.ANY)) {
            return glob;
        }
        if (text.indexOf(':') < 1 || text.chars().anyMatch(Character::isWhitespace)) {
            throw new IllegalArgumentException("no identity");
        }
        String scheme = "spiffe://";
        if (text.startsWith(scheme)) {
            if (glob.isExact()) {
                var _ = SpiffeId.parse(text);
            } else if (text.indexOf('/', scheme.length()) < 0 && text.length() > scheme.length() + 1) {
                throw new IllegalArgumentException("would match clusters of other names");
            }
        }
        return glob;
    }

    private static Permission permission(String text) {
        for (Permission each : Permission.values()) {
            if (each.text().equals(text)) {
                return each;
            }
        }
        throw new IllegalArgumentException("no permission");
    }

    private static String words() {
        List<String> words = new ArrayList<>();
        for (Permission each : Permission.values()) {
            words.add(each.text());
        }
        return String.join(", ", words);
    }

    private void readNode(String identity, YamlTree.Entry entry, Map<Identity, Map<String, String>> nodes) {
        try {
            if (SpiffeId.parse(identity).role() != SpiffeId.Role.NODE) {
                throw new IllegalArgumentException("a client runs nothing and has no labels");
            }
        } catch (IllegalArgumentException e) {
            tree.problem(
                    entry, "must be the identity of a node, such as spiffe://shop/node/worker-1: " + e.getMessage());
            return;
        }
        Map<String, String> labels = new LinkedHashMap<>();
        tree.mapping(entry).forEach((key, value) -> {
            if (!NodeLabels.isRestricted(key) || key.equals(NodeLabels.RESTRICTED_PREFIX)) {
                tree.problem(
                        value,
                        "must begin with " + NodeLabels.RESTRICTED_PREFIX
                                + "; a node sets other labels in its own configuration");
            } else {
                tree.text(value).ifPresent(text -> labels.put(key, text));
            }
        });
        nodes.put(new Identity(identity), labels);
    }
}
