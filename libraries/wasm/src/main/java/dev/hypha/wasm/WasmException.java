package dev.hypha.wasm;

import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// A module that is refused, or a call of one that has failed. A caller on another node gets it as `Failure.Threw`.
public final class WasmException extends RuntimeException {
    private static final long serialVersionUID = 1;

    // Transient, because they stay on the node.
    private final transient @Nullable Long fuel;
    private final transient @Nullable String reason;

    /// Creates a failure.
    ///
    /// @param message begins with a code such as `HYP-WASM-003`
    public WasmException(String message) {
        this(message, OptionalLong.empty(), Optional.empty());
    }

    /// Creates the failure of a call that has begun.
    ///
    /// @param message begins with a code such as `HYP-WASM-002`
    /// @param fuel see [#fuel]
    /// @param reason see [#reason]
    public WasmException(String message, OptionalLong fuel, Optional<String> reason) {
        super(message);
        this.fuel = fuel.isPresent() ? fuel.getAsLong() : null;
        this.reason = reason.orElse(null);
    }

    /// The fuel that the call has used.
    ///
    /// @return empty unless a metered module has run on this node
    public OptionalLong fuel() {
        return fuel == null ? OptionalLong.empty() : OptionalLong.of(fuel);
    }

    /// What the module itself has reported with its failure.
    ///
    /// @return empty if it has trapped or was stopped, or has run on another node
    public Optional<String> reason() {
        return Optional.ofNullable(reason);
    }
}
