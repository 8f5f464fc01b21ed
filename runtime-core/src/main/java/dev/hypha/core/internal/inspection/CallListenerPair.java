package dev.hypha.core.internal.inspection;

import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.spi.CallListener;
import dev.hypha.spi.OutcomeKind;
import dev.hypha.spi.TraceContext;
import java.util.Optional;

/// Two listeners of a call. The second is called even if the first throws.
record CallListenerPair(CallListener first, CallListener second) implements CallListener {
    @Override
    public Optional<TraceContext> placed(NodeId where, int attempt) {
        Optional<TraceContext> ofFirst = placed(first, where, attempt);
        Optional<TraceContext> ofSecond = placed(second, where, attempt);
        return ofFirst.isPresent() ? ofFirst : ofSecond;
    }

    private static Optional<TraceContext> placed(CallListener listener, NodeId where, int attempt) {
        try {
            return listener.placed(where, attempt);
        } catch (Throwable e) {
            Listeners.failed(e);
            return Optional.empty();
        }
    }

    @Override
    public void refused(Failure why) {
        Listeners.tell(first, it -> it.refused(why));
        second.refused(why);
    }

    @Override
    public void retried(Failure why) {
        Listeners.tell(first, it -> it.retried(why));
        second.retried(why);
    }

    @Override
    public void migrated(Failure why) {
        Listeners.tell(first, it -> it.migrated(why));
        second.migrated(why);
    }

    @Override
    public void ended(OutcomeKind kind, Optional<Failure> failure) {
        Listeners.tell(first, it -> it.ended(kind, failure));
        second.ended(kind, failure);
    }
}
