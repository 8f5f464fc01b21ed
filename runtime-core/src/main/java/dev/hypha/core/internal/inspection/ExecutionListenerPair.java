package dev.hypha.core.internal.inspection;

import dev.hypha.Failure;
import dev.hypha.spi.ExecutionListener;
import dev.hypha.spi.OutcomeKind;
import dev.hypha.spi.TraceContext;
import java.util.Optional;

/// Two listeners of an execution. Each is called even if the other throws. They leave the function in the opposite
/// order, because the values that they bind to its thread are nested.
record ExecutionListenerPair(ExecutionListener first, ExecutionListener second) implements ExecutionListener {
    @Override
    public boolean isTimed() {
        return first.isTimed() || second.isTimed();
    }

    @Override
    public void started(long queueNanos) {
        Listeners.tell(first, it -> it.started(queueNanos));
        second.started(queueNanos);
    }

    @Override
    public void left() {
        Listeners.tell(second, ExecutionListener::left);
        first.left();
    }

    @Override
    public void ended(OutcomeKind kind, Optional<Failure> failure, long runNanos) {
        Listeners.tell(first, it -> it.ended(kind, failure, runNanos));
        second.ended(kind, failure, runNanos);
    }

    @Override
    public Optional<TraceContext> traceContext() {
        return first.traceContext().or(second::traceContext);
    }
}
