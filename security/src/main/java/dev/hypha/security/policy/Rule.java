package dev.hypha.security.policy;

import dev.hypha.Selector;
import dev.hypha.security.Access;
import dev.hypha.security.AccessDetails;
import dev.hypha.security.Permission;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// One rule of a [Policy]. It applies to an access if its permissions include the requested one, one of its
/// principals and one of its functions match, and its selector matches the node's labels.
///
/// @param name identifies it in messages and logs; unique in its policy
/// @param effect whether it allows or denies access
/// @param principals the identities to which it applies, as patterns
/// @param permissions the permissions to which it applies
/// @param functions the functions to which it applies; for [Permission#READ_STATE] and [Permission#ADMINISTER] none
///     means all. Entries in parentheses, such as `(signals approval)`, are the further fields of [Policy.Scope], and
///     the policy's version
/// @param nodes the nodes to which it applies, by their labels
public record Rule(
        String name,
        Effect effect,
        List<Glob> principals,
        Set<Permission> permissions,
        List<Glob> functions,
        Selector nodes) {
    /// The functions by which operators ask a node about all of its work.
    private static final String OWN_FUNCTIONS = "dev.hypha.";

    /// The effect of a rule.
    public enum Effect {
        /// The access is allowed unless another rule denies it.
        ALLOW,
        /// The access is denied.
        DENY
    }

    /// Copies the collections and checks that the rule can apply to something.
    public Rule {
        principals = List.copyOf(principals);
        permissions = Set.copyOf(permissions);
        functions = List.copyOf(functions);
        if (name.isBlank()) {
            throw new IllegalArgumentException("a rule must have a name");
        }
        if (principals.isEmpty() || permissions.isEmpty()) {
            throw new IllegalArgumentException("rule '" + name + "' must have principals and permissions");
        }
        boolean hasFunctions = !Condition.functionsIn(functions).isEmpty();
        if (!hasFunctions
                && permissions.stream().anyMatch(Rule::isAboutFunctions)
                && Condition.PATHS.valuesIn(functions).isEmpty()) {
            throw new IllegalArgumentException(
                    "rule '" + name + "' is about calls and must have functions; '*' matches all");
        }
        if (hasFunctions && permissions.equals(Set.of(Permission.DRAIN))) {
            throw new IllegalArgumentException("rule '" + name + "' is not about calls and must not have functions");
        }
    }

    /// Whether a permission applies to functions, and not to the node as a whole.
    ///
    /// @param permission the permission
    /// @return true for [Permission#CALL] and [Permission#CANCEL]
    public static boolean isAboutFunctions(Permission permission) {
        return permission == Permission.CALL || permission == Permission.CANCEL;
    }

    /// Whether the rule applies to an access.
    ///
    /// @param access the requested access
    /// @return true if it applies
    public boolean appliesTo(Access access) {
        return appliesTo(access, AccessDetails.NONE);
    }

    boolean appliesTo(Access access, AccessDetails details) {
        return permissions.contains(access.permission())
                && matchesAny(principals, access.caller().uri())
                && concerns(access)
                && nodes.matches(access.target().labels())
                && Condition.allHold(this, access, details);
    }

    /// The version of the policy that the rule was written for.
    int version() {
        return functions.contains(Policy.VERSION_ENTRY) ? Policy.VERSION : 1;
    }

    /// The same rule in a policy of [Policy#VERSION].
    Rule versioned() {
        List<Glob> entries = Stream.concat(functions.stream(), Stream.of(Policy.VERSION_ENTRY))
                .toList();
        return new Rule(name, effect, principals, permissions, entries, nodes);
    }

    private boolean concerns(Access access) {
        List<Glob> patterns = Condition.functionsIn(functions);
        String function = access.function();
        if (patterns.isEmpty() || access.permission() == Permission.DRAIN) {
            return true;
        } else if (isAboutFunctions(access.permission())) {
            return concerns(patterns, function);
        }
        // Without a version, the functions of a rule that also has call or cancel belong to these alone.
        boolean isNarrowed = version() > 1 || permissions.stream().noneMatch(Rule::isAboutFunctions);
        boolean isAboutAll = function.equals(Access.SOME_FUNCTION) || function.startsWith(OWN_FUNCTIONS);
        return !isNarrowed || matchesAny(patterns, function) || (effect == Effect.DENY && isAboutAll);
    }

    /// Whether the rule applies to a function. For [Access#SOME_FUNCTION], a rule that allows one function
    /// applies, but a rule that denies one does not.
    private boolean concerns(List<Glob> patterns, String function) {
        if (effect == Effect.ALLOW && function.startsWith(Access.TABLE_PREFIX)) {
            return patterns.contains(new Glob(function));
        }
        return function.equals(Access.SOME_FUNCTION) ? effect == Effect.ALLOW : matchesAny(patterns, function);
    }

    static boolean matchesAny(List<Glob> patterns, String name) {
        for (int i = 0; i < patterns.size(); i++) { // no iterator
            if (patterns.get(i).matches(name)) {
                return true;
            }
        }
        return false;
    }
}
