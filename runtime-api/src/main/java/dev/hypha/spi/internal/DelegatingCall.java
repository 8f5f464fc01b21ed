package dev.hypha.spi.internal;

import dev.hypha.TaskContext;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A running call that can hand its work to another thread, so that this thread counts towards the node's processors.
public interface DelegatingCall {
    /// Lets the node sample another thread in place of the call's own.
    ///
    /// @param worker returns the thread, or nothing while the work waits for one
    /// @return ends that
    Runnable delegateTo(Supplier<Optional<Thread>> worker);

    /// The same for any context. It does nothing unless the context is that of a node.
    static Runnable delegate(@Nullable TaskContext task, Supplier<Optional<Thread>> worker) {
        return task instanceof DelegatingCall call ? call.delegateTo(worker) : () -> {};
    }
}
