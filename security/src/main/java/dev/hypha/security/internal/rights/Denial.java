package dev.hypha.security.internal.rights;

import dev.hypha.security.Access;
import dev.hypha.security.AccessDetails;
import dev.hypha.security.Authorizer.Decision;
import dev.hypha.security.Permission;
import java.util.Set;

/// A right that a caller lacks.
record Denial(Access access, AccessDetails details, Decision decision) {
    /// For these requests, the right to call says it all.
    private static final Set<String> VERBS_OF_CALLS = Set.of("call", "start");

    static Denial ofOthersWork(Access access, Need.Choice choice, Owner owner) {
        return new Denial(
                access, choice.details().ownedBy(owner.chain()), new Decision(false, "", "only its owner may"));
    }

    /// Whether a rule denies it, as opposed to none allowing it.
    boolean isByRule() {
        return !decision.rule().isEmpty();
    }

    String message() {
        return access.caller() + " may not " + details.wish(access) + ", " + decision.because();
    }

    /// The refusal of a request. One that only reads may still take the right to call, so it is named first.
    String messageFor(Action action, Need need) {
        boolean isRightToCall = access.permission() == Permission.CALL
                && details.signal().isEmpty()
                && details.shown().isEmpty()
                && details.path().isEmpty();
        if (action.kind() != Action.Kind.READ || VERBS_OF_CALLS.contains(action.verb()) || !isRightToCall) {
            return message();
        }
        String right =
                access.function().equals(Access.SOME_FUNCTION) ? "call at least one function" : details.wish(access);
        boolean readStateSuffices =
                need.choices().stream().anyMatch(each -> each.permission() == Permission.READ_STATE);
        return access.caller() + " may not " + action.verb() + " " + action.object() + ", which takes the right to "
                + right + (readStateSuffices ? ", or the permission read-state" : "") + "; " + decision.because();
    }

    /// The rule of a policy file that grants the right.
    String rule() {
        String function = access.function().equals(Access.SOME_FUNCTION) ? "*" : access.function();
        String scope = details.path()
                .map(path -> "paths: " + list(path))
                .orElseGet(() -> "permissions: [" + access.permission().text() + "], functions: " + list(function)
                        + details.signal().map(it -> ", signals: " + list(it)).orElse("")
                        + details.shown().map(it -> ", shows: " + list(it)).orElse("")
                        + details.workflow()
                                .map(it -> ", only-as-step-of: " + list(it))
                                .orElse(""));
        return "{name: NAME, effect: allow, principals: " + list(access.caller().uri()) + ", " + scope + "}";
    }

    private static String list(String value) {
        return "['" + value.replace("'", "''") + "']";
    }
}
