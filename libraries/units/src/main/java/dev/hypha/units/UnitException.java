package dev.hypha.units;

/// A refusal to deploy, activate, load or remove a unit. The active version keeps serving.
public final class UnitException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /// Creates a refusal.
    ///
    /// @param message begins with a code such as `HYP-UNIT-004`, and says what to do
    public UnitException(String message) {
        super(message);
    }

    /// The code that the message begins with.
    ///
    /// @return such as `HYP-UNIT-004`
    public String code() {
        return String.valueOf(getMessage()).split(" ", 2)[0];
    }
}
