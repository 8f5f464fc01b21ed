package dev.hypha.coordination;

import dev.hypha.spi.internal.RuntimeClosed;

/// An operation of [Coordination] has failed. Its [#kind] says whether it may have taken effect.
public final class CoordinationException extends RuntimeException {
    private final Kind kind;

    /// The reasons for a failure.
    public enum Kind {
        /// No leader answered in time. A write may have taken effect, or may still do so.
        UNAVAILABLE("HYP-COORD-001"),
        /// The register exists or has changed, against the write's condition. Nothing was written.
        CONFLICT("HYP-COORD-002"),
        /// The lock of the write's condition is not held with its token. Nothing was written.
        NOT_HELD("HYP-COORD-003"),
        /// Others held the lock for the whole waiting time.
        BUSY("HYP-COORD-004"),
        /// A write, an event or a space exceeds its limit. Nothing was written.
        TOO_LARGE("HYP-COORD-005"),
        /// A value cannot be converted from or to JSON.
        BAD_VALUE("HYP-COORD-006"),
        /// A node's policy forbids the operation.
        DENIED("HYP-AUTH-001"),
        /// The runtime is closed. A write that was under way may have taken effect.
        CLOSED("HYP-RUN-001");

        private final String code;

        Kind(String code) {
            this.code = code;
        }

        /// The code with which messages begin.
        ///
        /// @return the name of a page in `docs/errors`
        public String code() {
            return code;
        }
    }

    /// Creates an exception.
    ///
    /// @param kind the reason
    /// @param message what happened and what to do, without the code
    public CoordinationException(Kind kind, String message) {
        super(kind.code() + " " + message);
        this.kind = kind;
        if (kind == Kind.CLOSED) {
            initCause(new RuntimeClosed());
        }
    }

    /// The reason for the failure.
    ///
    /// @return the kind
    public Kind kind() {
        return kind;
    }
}
