package dev.hypha.core.internal.inspection;

import dev.hypha.Failure;
import dev.hypha.spi.ExecutionListener;
import dev.hypha.spi.OutcomeKind;
import dev.hypha.spi.TraceContext;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Reports an execution to its listener, and logs exceptions of the listener.
public final class ExecutionObserver {
    private final ExecutionListener listener;

    ExecutionObserver(ExecutionListener listener) {
        this.listener = listener;
    }

    /// Reports that the function is about to run. Called on the function's thread.
    public void started() {
        try {
            listener.started(0);
        } catch (Throwable e) {
            Listeners.failed(e);
        }
    }

    /// Reports that the function has returned. Called on the function's thread.
    public void left() {
        try {
            listener.left();
        } catch (Throwable e) {
            Listeners.failed(e);
        }
    }

    /// Reports that the call has ended. Called before the outcome is sent to the caller.
    ///
    /// @param failure null for a success
    public void ended(@Nullable Failure failure) {
        try {
            if (failure == null) {
                listener.ended(OutcomeKind.SUCCEEDED, Optional.empty(), 0);
            } else {
                listener.ended(OutcomeKind.of(failure), Optional.of(failure), 0);
            }
        } catch (Throwable e) {
            Listeners.failed(e);
        }
    }

    /// The position of the call in a trace, if it has one.
    public Optional<TraceContext> traceContext() {
        try {
            return listener.traceContext();
        } catch (Throwable e) {
            Listeners.failed(e);
        }
        return Optional.empty();
    }
}
