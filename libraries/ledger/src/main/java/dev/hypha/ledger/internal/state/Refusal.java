package dev.hypha.ledger.internal.state;

import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.internal.state.Result;

/// Ends a command before it has changed anything.
final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1;

    final transient Result result;

    /// What a proposal keeps of it. All members must store the same, whatever their release says in its messages.
    final String reason;

    private Refusal(Result result, String reason) {
        super(reason, null, false, false);
        this.result = result;
        this.reason = reason;
    }

    /// @param reason a code and a few words, which never change
    /// @param more the details and the remedy
    static Refusal of(String reason, String more) {
        return new Refusal(new Result.NotPossible(reason + (more.isEmpty() ? "" : ": " + more)), reason);
    }

    static Refusal notAllowed(String more) {
        return of("HYP-LEDGER-003 not allowed", more);
    }

    static Refusal overQuota(String more) {
        return of("HYP-LEDGER-009 over a quota", more);
    }

    static Refusal of(CoordinationException.Kind kind, String why) {
        boolean full = kind == CoordinationException.Kind.TOO_LARGE;
        return new Refusal(
                new Result.Refused(kind, why),
                kind.code() + (full ? " the space is full" : " a condition does not hold"));
    }
}
