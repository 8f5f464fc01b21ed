package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.RetryPolicy;
import dev.hypha.Strategy;
import dev.hypha.core.internal.caller.SpawnExtras;
import dev.hypha.core.internal.caller.SpeculativeHandle;
import dev.hypha.core.internal.caller.StartRate;
import dev.hypha.core.internal.inspection.Listeners;
import dev.hypha.core.internal.inspection.SpawnObserver;
import dev.hypha.core.internal.inspection.SpeculativeListener;
import dev.hypha.core.internal.support.TimeLimit;
import dev.hypha.spi.CallListener;
import dev.hypha.spi.TraceContext;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A call of a scope that speculates. It spawns the original, and the copy when the scope's [Speculation] says so.
///
/// The copy is a task of its own, so callees need to know nothing of it.
final class SpeculativeCall<R> extends SpeculativeHandle<R> {
    final SpawnedCall<R> original;

    private final Speculation<R> speculation;
    private final @Nullable StartRate rate;
    private final SpeculativeListener listener;
    private volatile @Nullable SpawnedCall<R> copy;
    private volatile @Nullable NodeId copyNode;
    private volatile boolean wasCopyTried;

    /// Used only by the thread that publishes the outcome.
    private boolean hasCopyWon;

    SpeculativeCall(SpawnedCall<R> original, @Nullable StartRate rate, Speculation<R> speculation) {
        super(original);
        this.original = original;
        this.rate = rate;
        this.speculation = speculation;
        @Nullable Listeners listeners = original.node().events().listeners();
        this.listener = new SpeculativeListener(listeners == null ? CallListener.NONE : listeners.spawned(this));
    }

    void spawn(TimeLimit ofScope) {
        prepare(original, listener);
        followOriginal();
        original.dispatcher.spawn(original, ofScope);
        original.call().unit().ifPresent(this::runsIn);
    }

    private void prepare(SpawnedCall<R> call, CallListener listening) {
        call.observer = SpawnObserver.speculative(listening);
        if (rate != null) {
            call.extras().limitBy(rate);
        }
    }

    /// The node that has the current attempt of the original; null between two attempts.
    @Nullable
    NodeId node() {
        return switch (original.target()) {
            case null -> null;
            case CallerLink link -> link.peerId();
            default -> original.node().id();
        };
    }

    /// Whether the copy has no node yet, and so does not count as the load of one.
    boolean hasUnplacedCopy() {
        @Nullable SpawnedCall<R> second = copy;
        return second != null && copyNode == null && !second.isDone();
    }

    /// A key runs once, and a strategy or a pin is the program's choice of a node. A suspect could end one more node.
    /// The program may have changed the state from which a call resumes.
    boolean mayBeCopied() {
        Strategy strategy = call().placement().strategy();
        return !wasCopyTried
                && (strategy instanceof Strategy.LeastLoaded || strategy instanceof Strategy.Near)
                && call().placement().rules().node().isEmpty()
                && call().options().resumedFrom().isEmpty()
                && original.isIdempotent()
                && !original.hasKey()
                && !original.isCancelRequested()
                && !SuspectCalls.isSuspect(original);
    }

    /// Spawns the copy with the original's arguments, parent, deadline and last checkpoint. It may block, as `spawn`.
    void spawnCopy(NodeId slow, NodeId idle) {
        wasCopyTried = true;
        Dispatcher dispatcher = original.dispatcher;
        SpawnedCall<R> second = new SpawnedCall<>(
                original.call().retrying(RetryPolicy.NEVER),
                dispatcher,
                dispatcher.open().nextNumber(),
                original.parentExecution(),
                false);
        SpawnExtras known = original.known();
        second.extras().spawnedIn(known.context());
        second.extras().history().failedAt(slow);
        second.extras().search().directTo(idle);
        Optional.ofNullable(known.checkpoint()).ifPresent(second.extras()::checkpointed);
        prepare(second, new CopyListener());
        if (SpawnArguments.copy(original, second)
                && (!CallsWithFiles.has(original) || dispatcher.files().copy(original, second))
                && addCopy(second)) {
            copy = second;
            dispatcher.start(second, TimeLimit.until(known.deadlineNanos()));
            copySpawned();
        } else {
            dispatcher.files().end(second);
        }
    }

    private final class CopyListener implements CallListener {
        @Override
        public Optional<TraceContext> placed(NodeId node, int attempt) {
            copyNode = node;
            copySpawned(); // already now, because sending may block
            return Optional.ofNullable(original.trace());
        }
    }

    @Override
    protected void succeeded(boolean byCopy) {
        hasCopyWon = byCopy;
        speculation.succeeded(byCopy ? Objects.requireNonNull(copy) : original);
    }

    @Override
    protected void failed(Failure failure) {
        original.recordFailure(failure, null);
    }

    @Override
    protected void ended() {
        speculation.ended(this);
        listener.decided(failureNow(), hasCopyWon ? copyNode : null);
    }

    @Override
    public String toString() {
        return original + (copy == null ? "" : ", copied as " + copy);
    }
}
