package dev.hypha.wasm.internal;

import org.jspecify.annotations.Nullable;

/// A function that a guest imports.
@FunctionalInterface
interface HostCall {
    /// Returns its results, or null if it has none.
    long @Nullable [] answer(Guest guest, long[] arguments);
}
