package dev.hypha.processes.internal.node;

import dev.hypha.core.internal.bridge.RelayedCall;
import dev.hypha.spi.ProcessFunction;
import org.jspecify.annotations.Nullable;

/// Runs the calls of one class of one unit's version. Thread safe.
sealed interface ClassRunner permits ClassChildren, InNode {
    /// Does what [ProcessFunction#invoke] describes, on the thread of the call.
    <A> @Nullable Object run(RelayedCall call, ProcessFunction<A, ?> function, A arguments) throws Throwable;

    void close();
}
