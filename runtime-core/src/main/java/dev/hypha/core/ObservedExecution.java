package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.spi.ExecutionListener;
import dev.hypha.spi.OutcomeKind;
import dev.hypha.spi.TraceContext;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Reports an execution to its listener, if it has one, and logs exceptions of the listener.
abstract class ObservedExecution extends ExecutionContext {
    /// Null if the node has no listeners. Set before the call is admitted.
    private @Nullable ExecutionListener listener;

    ObservedExecution(NodeParts node, Unit unit) {
        super(node, unit);
    }

    /// Reports that the call has arrived on this node. Called before it is admitted.
    ///
    /// @param caller the position of the caller in a trace
    final void arrived(@Nullable TraceContext caller) {
        @Nullable Listeners listeners = node.events().listeners();
        if (listeners != null) {
            listener = listeners.arrived(this, caller);
        }
    }

    /// Whether the execution has a listener.
    final boolean isObserved() {
        return listener != null;
    }

    /// Reports that the function is about to run. Called on the function's thread.
    final void tellStart() {
        @Nullable ExecutionListener known = listener;
        if (known != null) {
            try {
                known.started(0);
            } catch (Throwable e) {
                Listeners.failed(e);
            }
        }
    }

    /// Reports that the function has returned. Called on the function's thread.
    final void tellLeft() {
        @Nullable ExecutionListener known = listener;
        if (known != null) {
            try {
                known.left();
            } catch (Throwable e) {
                Listeners.failed(e);
            }
        }
    }

    /// Reports that the call has ended. Called before the outcome is sent to the caller.
    ///
    /// @param failure null for a success
    final void tellEnd(@Nullable Failure failure) {
        @Nullable ExecutionListener known = listener;
        if (known != null) {
            try {
                if (failure == null) {
                    known.ended(OutcomeKind.SUCCEEDED, Optional.empty(), 0);
                } else {
                    known.ended(OutcomeKind.of(failure), Optional.of(failure), 0);
                }
            } catch (Throwable e) {
                Listeners.failed(e);
            }
        }
    }

    /// The position of the call in a trace, if it has one.
    final Optional<TraceContext> traceContext() {
        @Nullable ExecutionListener known = listener;
        if (known != null) {
            try {
                return known.traceContext();
            } catch (Throwable e) {
                Listeners.failed(e);
            }
        }
        return Optional.empty();
    }
}
