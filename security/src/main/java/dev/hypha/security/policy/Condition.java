package dev.hypha.security.policy;

import dev.hypha.security.Access;
import dev.hypha.security.AccessDetails;
import dev.hypha.security.Identity;
import dev.hypha.security.Permission;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The fields that narrow a rule to some objects of its functions.
///
/// [Rule] and [Policy] are records, which cannot get more components. So a rule has these values among its
/// `functions`, in a form that no function's name can have: `(signals approval)`. They thereby stay in force when a
/// program puts the rules of a file into another policy.
enum Condition {
    OWNERS("owners"),
    SIGNALS("signals"),
    STEP_OF("only-as-step-of"),
    PATHS("paths"),
    SHOWS("shows"),

    /// Each rule of a policy with a version has it.
    VERSION("version");

    /// In `owners`, the caller itself.
    static final String SELF = "self";

    private final String key;
    private final String prefix;

    Condition(String key) {
        this.key = key;
        this.prefix = "(" + key + " ";
    }

    /// The key in a policy file.
    String key() {
        return key;
    }

    /// The entry of a rule's `functions` for one value.
    Glob entry(String value) {
        return new Glob(prefix + new Glob(value) + ")");
    }

    private boolean has(Glob entry) {
        return entry.text().startsWith(prefix) && entry.text().endsWith(")");
    }

    List<Glob> valuesIn(List<Glob> entries) {
        return entries.stream()
                .filter(this::has)
                .map(each -> new Glob(
                        each.text().substring(prefix.length(), each.text().length() - 1)))
                .toList();
    }

    /// The entries that are patterns for functions.
    static List<Glob> functionsIn(List<Glob> entries) {
        return entries.stream()
                .filter(each -> Stream.of(values()).noneMatch(it -> it.has(each)))
                .toList();
    }

    /// Whether all conditions of a rule hold for an access.
    static boolean allHold(Rule rule, Access access, AccessDetails details) {
        List<Glob> entries = rule.functions();
        boolean denies = rule.effect() == Rule.Effect.DENY;
        List<Glob> owners = OWNERS.valuesIn(entries);
        List<Glob> workflows = STEP_OF.valuesIn(entries);
        List<Glob> folders = PATHS.valuesIn(entries).stream()
                .flatMap(each -> Stream.of(each, new Glob(each.text().replaceFirst("/?$", "/*"))))
                .toList();
        // a slash at the end, so that a folder matches however a rule spells it
        Optional<String> path = details.path().map(it -> it.endsWith("/") ? it : it + "/");
        return (owners.isEmpty() || hasOwner(owners, access, details.owner(), denies))
                && (workflows.isEmpty() || matches(workflows, details.workflow()))
                && covers(SIGNALS.valuesIn(entries), details.signal(), denies)
                && covers(SHOWS.valuesIn(entries), details.shown(), denies)
                && (covers(folders, path, denies) || (denies && isAbove(path, folders)));
    }

    /// A job that reads a folder reads all that is below it.
    private static boolean isAbove(Optional<String> path, List<Glob> patterns) {
        return path.isPresent() && patterns.stream().anyMatch(pattern -> isAbove(path.get(), pattern.text()));
    }

    private static boolean isAbove(String folder, String pattern) {
        for (int end = pattern.indexOf('/'); end >= 0; end = pattern.indexOf('/', end + 1)) {
            if (new Glob(pattern.substring(0, end + 1)).matches(folder)) {
                return true;
            }
        }
        return false;
    }

    /// Only a rule that lists signals, paths or values allows one. A rule that denies a function denies these with it.
    private static boolean covers(List<Glob> patterns, Optional<String> asked, boolean denies) {
        return patterns.isEmpty() ? denies || asked.isEmpty() : matches(patterns, asked);
    }

    private static boolean matches(List<Glob> patterns, Optional<String> name) {
        return name.filter(it -> Rule.matchesAny(patterns, it)).isPresent();
    }

    private static boolean hasOwner(List<Glob> patterns, Access access, List<Identity> known, boolean denies) {
        // a new call is its caller's own work
        List<Identity> owner =
                known.isEmpty() && access.permission() == Permission.CALL ? List.of(access.caller()) : known;
        if (owner.isEmpty()) {
            boolean isAskedAhead = Rule.isAboutFunctions(access.permission())
                    && access.function().equals(Access.SOME_FUNCTION);
            return isAskedAhead != denies;
        }
        return (patterns.contains(new Glob(SELF)) && owner.contains(access.caller()))
                || Rule.matchesAny(patterns, owner.getFirst().uri());
    }
}
