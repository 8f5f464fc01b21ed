package dev.hypha.checkpoint;

/// Reports that a store could not perform an operation. Everything that was stored before is unchanged.
public final class CheckpointException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /// The kind of problem.
    public enum Kind {
        /// The store cannot be reached or fails; the operation may work later.
        UNAVAILABLE("HYP-CKPT-001"),

        /// There is no space left; the operation works again when there is.
        FULL("HYP-CKPT-002"),

        /// The stored data is damaged or incomplete; use an older checkpoint.
        CORRUPT("HYP-CKPT-003"),

        /// The store has been closed.
        CLOSED("HYP-CKPT-004"),

        /// The store is configured wrongly.
        CONFIGURATION("HYP-CKPT-005"),

        /// The content is larger than the store allows.
        TOO_LARGE("HYP-CKPT-006");

        private final String code;

        Kind(String code) {
            this.code = code;
        }

        /// The stable code.
        ///
        /// @return `HYP-CKPT-...`
        public String code() {
            return code;
        }
    }

    /// The maximum number of characters that are kept of a cause's message. Some causes repeat the whole request,
    /// including the state.
    private static final int CAUSE_LENGTH_MAX = 500;

    private final Kind kind;

    /// Creates an exception.
    ///
    /// @param kind the kind of problem
    /// @param message the operation that failed, its object, and the remedy
    public CheckpointException(Kind kind, String message) {
        super(kind.code() + " " + message);
        this.kind = kind;
    }

    /// Creates an exception with its cause.
    ///
    /// @param kind the kind of problem
    /// @param message the operation that failed, its object, and the remedy
    /// @param cause the original exception; the beginning of its message is added to this one's
    public CheckpointException(Kind kind, String message, Throwable cause) {
        super(kind.code() + " " + message + ": " + beginning(String.valueOf(cause.getMessage())), cause);
        this.kind = kind;
    }

    private static String beginning(String text) {
        return text.length() <= CAUSE_LENGTH_MAX ? text : text.substring(0, CAUSE_LENGTH_MAX) + "...";
    }

    /// The kind of problem.
    ///
    /// @return the kind
    public Kind kind() {
        return kind;
    }
}
