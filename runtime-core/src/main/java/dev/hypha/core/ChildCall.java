package dev.hypha.core;

import dev.hypha.Call;
import dev.hypha.core.internal.caller.Handle;
import org.jspecify.annotations.Nullable;

/// A spawned call as its parent sees it: an element of the list of [Children], which can be cancelled.
abstract class ChildCall<R> extends Handle<R> {
    // Guarded by the lock of the Children.
    @Nullable
    ChildCall<?> nextSibling;

    @Nullable
    ChildCall<?> previousSibling;

    ChildCall(Call<R> call) {
        super(call);
    }

    /// Cancels the call, unless it runs on this node.
    ///
    /// @return the execution on this node, which the caller of this method must cancel; or null
    abstract @Nullable Execution requestCancel();
}
