package dev.hypha.ledger;

/// A ledger has refused something, or a file is not what it should be. Nothing was changed. Conflicts, limits of
/// registers and time-outs are a `CoordinationException`, as in a cluster.
public final class LedgerException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /// Creates a failure.
    ///
    /// @param message begins with a code such as `HYP-LEDGER-002`
    public LedgerException(String message) {
        super(message);
    }

    /// The code of the failure.
    ///
    /// @return the name of a page in `docs/errors`
    public String code() {
        return String.valueOf(getMessage()).split(" ", 2)[0];
    }
}
