package dev.hypha.core.internal.callee;

import dev.hypha.core.internal.frames.Callers;
import dev.hypha.spi.TaskBinding;
import org.jspecify.annotations.Nullable;

/// A call whose function runs, as seen by code that makes it wait for other calls.
public interface RunningCall {
    /// The call whose function runs on this thread, or null.
    static @Nullable RunningCall currentOrNull() {
        return TaskBinding.CURRENT.isBound() && TaskBinding.CURRENT.get() instanceof RunningCall call ? call : null;
    }

    /// The identities on whose behalf it runs.
    Callers callers();

    /// Whether it runs on an event loop, so that it is never interrupted and must not wait.
    boolean isInline();

    /// Lends out the slot of the call, because its function waits for another call.
    void blocked();

    /// Takes the slot back.
    void unblocked();

    /// Notes that the function may wait for calls through futures, which report no wait.
    void usesFutures();
}
