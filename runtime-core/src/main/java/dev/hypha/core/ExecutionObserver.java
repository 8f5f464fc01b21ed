package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.spi.ExecutionListener;
import dev.hypha.spi.OutcomeKind;
import dev.hypha.spi.TraceContext;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Reports an execution to its listener, and logs exceptions of the listener.
final class ExecutionObserver {
    private final ExecutionListener listener;

    ExecutionObserver(ExecutionListener listener) {
        this.listener = listener;
    }

    /// Reports that the function is about to run. Called on the function's thread.
    void started() {
        try {
            listener.started(0);
        } catch (Throwable e) {
            Listeners.failed(e);
        }
    }

    /// Reports that the function has returned. Called on the function's thread.
    void left() {
        try {
            listener.left();
        } catch (Throwable e) {
            Listeners.failed(e);
        }
    }

    /// Reports that the call has ended. Called before the outcome is sent to the caller.
    ///
    /// @param failure null for a success
    void ended(@Nullable Failure failure) {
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
    Optional<TraceContext> traceContext() {
        try {
            return listener.traceContext();
        } catch (Throwable e) {
            Listeners.failed(e);
        }
        return Optional.empty();
    }
}
