package dev.hypha.wasm;

/// A module that is refused, or a call of one that has failed. A caller on another node gets it as `Failure.Threw`.
public final class WasmException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /// Creates a failure.
    ///
    /// @param message begins with a code such as `HYP-WASM-003`
    public WasmException(String message) {
        super(message);
    }
}
