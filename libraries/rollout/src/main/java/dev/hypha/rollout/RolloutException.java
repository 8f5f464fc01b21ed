package dev.hypha.rollout;

/// A plan or an order was refused. If the cluster does not answer, a `CoordinationException` is thrown instead.
public final class RolloutException extends RuntimeException {
    private final Kind kind;

    /// The reasons for a refusal.
    public enum Kind {
        /// The plan has mistakes. The message lists all of them.
        INVALID("HYP-ROLL-001"),
        /// There is no such plan or tenant.
        UNKNOWN("HYP-ROLL-002"),
        /// The order makes no sense in the current state.
        REFUSED("HYP-ROLL-003"),
        /// No driver could check the plan.
        NO_DRIVER("HYP-ROLL-005"),
        /// The cluster remembers too many tasks.
        FULL("HYP-ROLL-006");

        private final String code;

        Kind(String code) {
            this.code = code;
        }

        /// Creates an exception of this kind.
        ///
        /// @param message the offending value, and what to do
        /// @return the exception, whose message begins with the code
        public RolloutException because(String message) {
            return new RolloutException(this, message);
        }
    }

    private RolloutException(Kind kind, String message) {
        super(kind.code + " " + message);
        this.kind = kind;
    }

    /// The reason for the refusal.
    ///
    /// @return the kind
    public Kind kind() {
        return kind;
    }
}
