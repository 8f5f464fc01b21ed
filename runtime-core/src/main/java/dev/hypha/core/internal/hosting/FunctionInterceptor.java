package dev.hypha.core.internal.hosting;

import dev.hypha.spi.FunctionDescriptor;
import org.jspecify.annotations.Nullable;

/// Surrounds every function of a node. It is bound like the object of a function, with this interface as the class.
public interface FunctionInterceptor {
    /// Runs a function, on the thread of its call and with its `TaskContext`.
    ///
    /// @param bound the object that the node has for the function; null if the function is static
    /// @return the result of the call
    @Nullable
    Object invoke(FunctionDescriptor<?, ?> function, @Nullable Object bound, Body body) throws Throwable;

    /// A function with its arguments.
    @FunctionalInterface
    interface Body {
        /// Runs the function, and waits for the stage that it may return.
        @Nullable
        Object runOn(@Nullable Object receiver) throws Throwable;
    }
}
