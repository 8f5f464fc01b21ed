package dev.hypha.core.internal.inspection;

import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.spi.CallListener;
import dev.hypha.spi.TraceContext;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Shows a call and its copy to listeners as one call, so that the loser is not counted as a cancelled one. It passes
/// on the events of the original, except its end. A copy that wins appears as a further attempt. Thread safe.
public final class SpeculativeListener implements CallListener {
    private SpawnObserver observer;
    private int lastAttempt;

    public SpeculativeListener(CallListener listener) {
        this.observer = new SpawnObserver(listener);
    }

    @Override
    public synchronized Optional<TraceContext> placed(NodeId node, int attempt) {
        lastAttempt = attempt;
        observer.placed(node, attempt);
        return Optional.ofNullable(observer.trace());
    }

    @Override
    public synchronized void refused(Failure why) {
        observer.refused(why);
    }

    @Override
    public synchronized void retried(Failure why) {
        observer.retried(why);
    }

    @Override
    public synchronized void migrated(Failure why) {
        observer.migrated(why);
    }

    /// Reports the outcome, and nothing after it.
    ///
    /// @param winningCopy the node of the copy, if that has succeeded first
    public synchronized void decided(@Nullable Failure failure, @Nullable NodeId winningCopy) {
        if (winningCopy != null) {
            observer.retried(new Failure.Cancelled(true, false));
            observer.placed(winningCopy, lastAttempt + 1);
        }
        observer.ended(failure);
        observer = SpawnObserver.NONE;
    }
}
