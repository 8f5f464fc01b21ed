package dev.hypha.core.internal.inspection;

import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.spi.CallListener;
import dev.hypha.spi.OutcomeKind;
import dev.hypha.spi.TraceContext;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Reports a spawned call to its listener, and logs exceptions of the listener.
public final class SpawnObserver {
    public static final SpawnObserver NONE = new SpawnObserver(CallListener.NONE);

    private final CallListener listener;
    private final boolean isSpeculative;

    /// The position of the current attempt in a trace.
    private volatile @Nullable TraceContext trace;

    /// Published by the change of the call's state that follows.
    private long startNanos;

    public SpawnObserver(CallListener listener) {
        this(listener, false);
    }

    private SpawnObserver(CallListener listener, boolean isSpeculative) {
        this.listener = listener;
        this.isSpeculative = isSpeculative;
    }

    /// The observer of an original or a copy in a scope that speculates.
    public static SpawnObserver speculative(CallListener listener) {
        return new SpawnObserver(listener, true);
    }

    /// Whether another task of the same call may still succeed when this one fails.
    public boolean isSpeculative() {
        return isSpeculative;
    }

    public void placed(NodeId where, int attempt) {
        try {
            @Nullable TraceContext now = listener.placed(where, attempt).orElse(null);
            if (now != null || trace != null) {
                trace = now;
            }
        } catch (Throwable e) {
            Listeners.failed(e);
        }
    }

    @Nullable
    public TraceContext trace() {
        return trace;
    }

    /// Records that the current attempt may run from now on.
    public void starts() {
        startNanos = System.nanoTime();
    }

    public long nanosSinceStart() {
        return System.nanoTime() - startNanos;
    }

    public void refused(Failure why) {
        try {
            listener.refused(why);
        } catch (Throwable e) {
            Listeners.failed(e);
        }
    }

    public void retried(Failure why) {
        try {
            listener.retried(why);
        } catch (Throwable e) {
            Listeners.failed(e);
        }
    }

    public void migrated(Failure why) {
        try {
            listener.migrated(why);
        } catch (Throwable e) {
            Listeners.failed(e);
        }
    }

    public void ended(@Nullable Failure failure) {

        try {
            if (failure == null) {
                listener.ended(OutcomeKind.SUCCEEDED, Optional.empty());
            } else {
                listener.ended(OutcomeKind.of(failure), Optional.of(failure));
            }
        } catch (Throwable e) {
            Listeners.failed(e);
        }
    }
}
