package dev.hypha.durable;

import dev.hypha.spi.internal.RuntimeClosed;

/// A request about durable calls was refused, or could not be carried out. The failure of a call itself is a
/// [dev.hypha.Failure]. The message begins with the code, and says what to do.
public final class DurableException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /// What kind of remedy there is.
    public enum Kind {
        /// The request can never succeed as it is.
        INVALID,
        /// The request does not fit the stored call.
        CONFLICT,
        /// No call has the id.
        NOT_FOUND,
        /// The policy forbids the request.
        DENIED,
        /// The store cannot be used at present. The request may have been carried out, and can be repeated.
        UNAVAILABLE,
        /// The store needs an operator: none is configured, it is the wrong one, or its data cannot be read.
        UNUSABLE
    }

    private final Kind kind;
    private final String code;

    /// Creates an exception.
    ///
    /// @param kind its kind
    /// @param code such as `HYP-DUR-002`
    /// @param message without the code
    public DurableException(Kind kind, String code, String message) {
        super(code + " " + message);
        this.kind = kind;
        this.code = code;
        if (code.equals(RuntimeClosed.CODE)) {
            initCause(new RuntimeClosed());
        }
    }

    /// What kind of remedy there is.
    ///
    /// @return the kind
    public Kind kind() {
        return kind;
    }

    /// The stable code, which has a page in `docs/errors`.
    ///
    /// @return such as `HYP-DUR-002`
    public String code() {
        return code;
    }
}
