package dev.hypha.core.internal.bridge;

import org.jspecify.annotations.Nullable;

/// Sees how a function has ended before its caller does, on the function's thread.
@FunctionalInterface
public interface OutcomeCheck {
    /// Any exception of this method takes the place of the result, or of what the function has thrown.
    ///
    /// @param result null if the function has thrown
    void check(@Nullable Object result);
}
