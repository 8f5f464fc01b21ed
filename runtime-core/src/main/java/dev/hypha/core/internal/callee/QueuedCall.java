package dev.hypha.core.internal.callee;

import dev.hypha.core.internal.frames.Demands;
import dev.hypha.spi.ProcessClass;
import org.jspecify.annotations.Nullable;

/// What the queues of a node know of a call.
public interface QueuedCall {
    CalleeState state();

    /// The priority among the calls that wait on this node.
    default int priority() {
        return 0;
    }

    /// The demands of the call on this node.
    default Demands demands() {
        return Demands.NONE;
    }

    /// The class in whose child processes it runs, or null.
    default @Nullable ProcessClass processClass() {
        return null;
    }

    /// Whether a running call has spawned it.
    default boolean isChild() {
        return false;
    }

    /// Whether it keeps its slot while it waits for a processor, because its caller could not learn of the loss.
    default boolean keepsSlot() {
        return false;
    }

    /// Called under the lock of the [Reservations] when it has got its resources, or given them back.
    default void resourcesChanged(boolean held) {}
}
