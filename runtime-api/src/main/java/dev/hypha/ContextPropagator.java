package dev.hypha;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Lets a value of the caller's thread, such as a tenant or a user, travel with each call that it spawns or submits.
///
/// Give it to every node: with `propagating` of a builder, as a bean of Spring, or by listing its class in
/// `META-INF/services/dev.hypha.ContextPropagator`. A worker trusts the value as far as it trusts the caller. A durable
/// call stores it, so it should be no secret. Many threads call the methods.
public interface ContextPropagator {
    /// The longest value, in characters.
    int VALUE_LENGTH_MAX = 16_384;

    /// Identifies the propagator on all nodes, and in stored calls.
    ///
    /// @return 1 to 64 of the characters `a-z A-Z 0-9 . _ -`
    String name();

    /// Reads the value of the thread that spawns or submits a call. An exception leaves `spawn` or `submit`.
    ///
    /// @return empty if the thread has none; the function then runs without this propagator
    Optional<String> capture();

    /// Runs a function with a value, and leaves the thread as it was. An exception fails the call.
    ///
    /// @param <R> the function's result
    /// @param <X> what the function throws
    /// @param value what [#capture] has returned for the call
    /// @param function to be called once, on this thread
    /// @return its result
    /// @throws X if the function does
    <R extends @Nullable Object, X extends Throwable> R callWith(String value, ScopedValue.CallableOp<R, X> function)
            throws X;
}
