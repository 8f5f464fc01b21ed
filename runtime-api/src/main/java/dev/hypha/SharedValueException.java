package dev.hypha;

/// Thrown when a [Shared] value cannot be stored or read.
public class SharedValueException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /// An exception with a message that starts with its stable code.
    ///
    /// @param message what happened
    public SharedValueException(String message) {
        super(message);
    }
}
