package dev.hypha.security.policy;

import dev.hypha.NodeLabels;
import dev.hypha.Selector;
import dev.hypha.security.Access;
import dev.hypha.security.AccessDetails;
import dev.hypha.security.Authorizer.Decision;
import dev.hypha.security.Identity;
import dev.hypha.security.Permission;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/// Defines who may do what on which node, and which restricted labels nodes have. A rule that denies access overrides
/// all rules that allow it; access that no rule allows is denied. The order of the rules has no effect.
///
/// ```java
/// Policy policy = Policy.builder()
///         .allow("nodes-call-everything", rule -> rule.principals("spiffe://shop/node/*").functions("*"))
///         .deny("no-salaries", rule -> rule.principals("*").functions("shop.Payroll.*"))
///         .build();
/// ```
///
/// @param rules all rules, with different names
/// @param nodeLabels the restricted labels that the operator gives to nodes, by the identity of the node
public record Policy(List<Rule> rules, Map<Identity, Map<String, String>> nodeLabels) {
    /// The latest version of policies. It refuses what a policy without a version only warns of.
    public static final int VERSION = 2;

    static final Glob VERSION_ENTRY = Condition.VERSION.entry(String.valueOf(VERSION));

    /// Denies everything.
    public static final Policy NOTHING = new Policy(List.of(), Map.of());

    /// Copies the collections and checks names and labels.
    public Policy {
        rules = List.copyOf(rules);
        Map<Identity, Map<String, String>> copied = new LinkedHashMap<>();
        nodeLabels.forEach((identity, labels) -> copied.put(identity, Map.copyOf(labels)));
        nodeLabels = Map.copyOf(copied);
        Set<String> names = new HashSet<>();
        for (Rule each : rules) {
            if (!names.add(each.name())) {
                throw new IllegalArgumentException("two rules are named '" + each.name() + "'");
            }
        }
        for (Map<String, String> labels : nodeLabels.values()) {
            for (String key : labels.keySet()) {
                if (!NodeLabels.isRestricted(key)) {
                    throw new IllegalArgumentException("the labels that a policy gives to nodes must begin with "
                            + NodeLabels.RESTRICTED_PREFIX + ", not '" + key + "'; a node sets others in its own"
                            + " configuration");
                }
            }
        }
    }

    /// Creates a builder, which starts with a policy that denies everything.
    ///
    /// @return a builder
    public static Builder builder() {
        return new Builder();
    }

    /// Decides about an access by checking all rules. Nodes cache the decisions of a [PolicyAuthorizer], so there
    /// this happens less often.
    ///
    /// @param access the requested access
    /// @return whether it is allowed, and the rule that decided
    public Decision decide(Access access) {
        return decide(access, AccessDetails.NONE);
    }

    /// Decides about an access to an object: someone's work, a signal, a step or a path.
    ///
    /// @param access the requested access
    /// @param details what is known of its object
    /// @return whether it is allowed, and the rule that decided
    public Decision decide(Access access, AccessDetails details) {
        Decision decided = Decision.NO_RULE;
        for (Rule rule : rules) {
            if (rule.effect() == Rule.Effect.DENY && rule.appliesTo(access, details)) {
                return Decision.deny(rule.name());
            }
            if (!decided.allowed() && rule.appliesTo(access, details)) {
                decided = Decision.allow(rule.name());
            }
        }
        return decided;
    }

    /// The version that the policy was written for.
    ///
    /// @return 1 if it names none
    public int version() {
        return rules.stream().mapToInt(Rule::version).max().orElse(1);
    }

    /// Whether a rule has a version, `owners`, `signals`, `only-as-step-of`, `paths` or `shows`.
    ///
    /// @return false if releases before those fields can read the policy
    public boolean hasConditions() {
        return rules.stream()
                .anyMatch(each -> Condition.functionsIn(each.functions()).size()
                        < each.functions().size());
    }

    /// Builds a policy in code.
    public static final class Builder {
        private final List<Rule> rules = new ArrayList<>();
        private final Map<Identity, Map<String, String>> nodeLabels = new LinkedHashMap<>();

        private int version = 1;

        private Builder() {}

        /// Sets the version, as `version` does in a file.
        ///
        /// @param number 1, the default, or [#VERSION]
        /// @return this
        public Builder version(int number) {
            if (number < 1 || number > VERSION) {
                throw new IllegalArgumentException("the version of a policy must be 1 or 2, was " + number);
            }
            version = number;
            return this;
        }

        /// Adds a rule that allows access.
        ///
        /// @param name identifies it; unique in its policy
        /// @param scope sets the principals, functions, permissions and nodes of the rule
        /// @return this
        public Builder allow(String name, Consumer<Scope> scope) {
            return add(name, Rule.Effect.ALLOW, scope);
        }

        /// Adds a rule that denies access, even if other rules allow it.
        ///
        /// @param name identifies it; unique in its policy
        /// @param scope sets the principals, functions, permissions and nodes of the rule
        /// @return this
        public Builder deny(String name, Consumer<Scope> scope) {
            return add(name, Rule.Effect.DENY, scope);
        }

        private Builder add(String name, Rule.Effect effect, Consumer<Scope> scope) {
            Scope described = new Scope();
            scope.accept(described);
            rules.add(described.rule(name, effect));
            return this;
        }

        /// Gives a node restricted labels.
        ///
        /// @param identity the identity of the node, as in its certificate
        /// @param labels the labels, whose keys begin with [NodeLabels#RESTRICTED_PREFIX]
        /// @return this
        public Builder nodeLabels(String identity, Map<String, String> labels) {
            nodeLabels.put(new Identity(identity), labels);
            return this;
        }

        /// Creates the policy, and logs a warning for each part of a rule that may be a typing error.
        ///
        /// @return the policy
        /// @throws IllegalArgumentException if two rules have the same name, or a label is not restricted; a
        ///     [PolicyException] if a rule that denies has a pattern that matches nothing
        public Policy build() {
            PolicyReview review = new PolicyReview(rules, nodeLabels);
            List<String> problems = new ArrayList<>();
            for (Rule rule : rules) {
                for (PolicyReview.Finding each : review.of(rule)) {
                    String text = "in the rule '" + rule.name() + "', a part of " + each.field() + " " + each.what();
                    if (each.opensAccess()) {
                        problems.add("HYP-AUTH-003 " + text);
                    } else {
                        LoggerFactory.getLogger(Policy.class).warn("{} {}", Flaw.WARNING, text);
                    }
                }
            }
            if (!problems.isEmpty()) {
                throw new PolicyException(problems);
            }
            return new Policy(
                    version == 1 ? rules : rules.stream().map(Rule::versioned).toList(), nodeLabels);
        }
    }

    /// Sets what a rule applies to.
    public static final class Scope {
        private final List<Glob> principals = new ArrayList<>();
        private final Set<Permission> permissions = new HashSet<>();
        private final List<Glob> functions = new ArrayList<>();
        private final List<Glob> conditions = new ArrayList<>();
        private Selector nodes = Selector.ALL;

        private Scope() {}

        /// Adds principals: the identities to which the rule applies.
        ///
        /// @param patterns patterns for identities, see [Glob]
        /// @return this
        public Scope principals(String... patterns) {
            Stream.of(patterns).map(Glob::new).forEach(principals::add);
            return this;
        }

        /// Adds functions.
        ///
        /// @param patterns patterns for their names, see [Glob]
        /// @return this
        public Scope functions(String... patterns) {
            Stream.of(patterns).map(Glob::new).forEach(functions::add);
            return this;
        }

        /// Narrows the rule to the work of some owners.
        ///
        /// @param patterns patterns for identities, or `self` for the caller's own work
        /// @return this
        public Scope owners(String... patterns) {
            return narrow(Condition.OWNERS, patterns);
        }

        /// Makes it a rule about signals and messages to durable calls of its functions, and not about calling these.
        ///
        /// @param patterns patterns for the names of signals and the topics of messages
        /// @return this
        public Scope signals(String... patterns) {
            return narrow(Condition.SIGNALS, patterns);
        }

        /// Narrows the rule to calls that are steps or compensations of some workflows.
        ///
        /// @param patterns patterns for the functions of the workflows
        /// @return this
        public Scope onlyAsStepOf(String... patterns) {
            return narrow(Condition.STEP_OF, patterns);
        }

        /// Makes it a rule about the paths that jobs read and write. It needs no functions.
        ///
        /// @param patterns absolute paths, URLs of buckets, or patterns for them; each includes all below it
        /// @return this
        public Scope paths(String... patterns) {
            return narrow(Condition.PATHS, patterns);
        }

        /// Makes it a rule about seeing the values of durable calls of its functions, and not about calling these.
        ///
        /// @param parts `arguments`, `result`, or both
        /// @return this
        public Scope shows(String... parts) {
            return narrow(Condition.SHOWS, parts);
        }

        private Scope narrow(Condition condition, String... patterns) {
            if (patterns.length == 0) {
                throw new IllegalArgumentException("'" + condition.key() + "' must have a pattern");
            }
            Stream.of(patterns).map(condition::entry).forEach(conditions::add);
            return this;
        }

        /// Adds permissions that the rule allows or denies.
        ///
        /// @param some the permissions; if this is never called, the rule has only [Permission#CALL]
        /// @return this
        public Scope permissions(Permission... some) {
            permissions.addAll(List.of(some));
            return this;
        }

        /// Sets the nodes to which the rule applies.
        ///
        /// @param labels the selector for their labels; if this is never called, the rule applies to all
        ///     nodes
        /// @return this
        public Scope onNodes(Selector labels) {
            nodes = labels;
            return this;
        }

        private Rule rule(String name, Rule.Effect effect) {
            return new Rule(
                    name,
                    effect,
                    principals,
                    permissions.isEmpty() ? Set.of(Permission.CALL) : permissions,
                    Stream.concat(functions.stream(), conditions.stream()).toList(),
                    nodes);
        }
    }
}
