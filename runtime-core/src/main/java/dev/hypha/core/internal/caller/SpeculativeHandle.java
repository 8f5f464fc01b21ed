package dev.hypha.core.internal.caller;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hypha.Failure;
import dev.hypha.Outcome;
import dev.hypha.Progress;
import dev.hypha.TaskId;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The handle of a call that may get one copy. The first success is the outcome, and cancels the other call. Without
/// a success, the original's failure is the outcome once both have ended. Thread safe.
///
/// A scope calls it under its own lock, so it neither cancels nor publishes under this one.
public abstract class SpeculativeHandle<R> extends Handle<R> {
    private final Handle<R> original;
    private volatile @Nullable Handle<R> copy;

    /// A call must not be cancelled before its node and its parent have counted it.
    private volatile boolean isCopySpawned;

    private volatile boolean isCopyUnwanted;

    @GuardedBy("this")
    private boolean isDecided;

    protected SpeculativeHandle(Handle<R> original) {
        super(original.call());
        this.original = original;
    }

    /// Must be called once, before the original is spawned.
    protected final void followOriginal() {
        original.whenEnded(new Follower());
    }

    /// Takes the copy before it is spawned.
    ///
    /// @return false if it is too late, and the copy must not be spawned
    protected final boolean addCopy(Handle<R> unspawned) {
        synchronized (this) {
            if (isCopyUnwanted || original.isDone()) {
                return false;
            }
            copy = unspawned;
        }
        unspawned.whenEnded(new Follower());
        return true;
    }

    /// Passes on a cancellation that has come while the copy was spawned. Idempotent.
    protected final void copySpawned() {
        isCopySpawned = true;
        if (isCopyUnwanted) {
            cancelCopy();
        }
    }

    private void cancelCopy() {
        isCopyUnwanted = true;
        @Nullable Handle<R> spawned = isCopySpawned ? copy : null;
        if (spawned != null) {
            spawned.cancel();
        }
    }

    private final class Follower extends StackedWaiter {
        @Override
        public void ended(Handle<?> unusedAsBothAreRead) {
            if (original.failureNow() instanceof Failure.Cancelled) {
                cancelCopy(); // an operator cancels only the task that this handle names
            }
            @Nullable Handle<R> deciding = decide();
            if (deciding == null) {
                return;
            }
            cancel();
            switch (deciding.outcomeNow()) {
                case Outcome.Success<R>(var result) -> {
                    succeeded(!deciding.equals(original));
                    publish(result);
                }
                case Outcome.Failed<R>(var call, var ofOriginal) -> {
                    Failure failure = ofBoth(ofOriginal);
                    failed(failure);
                    publish(new Outcome.Failed<>(call, failure));
                }
            }
        }

        @Override
        public void progressed(Handle<?> unusedAsBothAreRead) {
            tellProgress();
        }
    }

    /// Returns the call whose outcome counts, to one thread.
    private synchronized @Nullable Handle<R> decide() {
        @Nullable Handle<R> second = copy;
        boolean haveAllEnded = original.isDone() && (second == null || second.isDone()); // first, to miss no success
        boolean hasCopyWon = second != null && hasSucceeded(second);
        if (isDecided || !(haveAllEnded || hasCopyWon || hasSucceeded(original))) {
            return null;
        }
        isDecided = true;
        return hasCopyWon ? second : original;
    }

    private static boolean hasSucceeded(Handle<?> call) {
        return call.isDone() && call.failureNow() == null;
    }

    /// The original may turn out to have only waited. Its failure must then not deny the run of the copy.
    private Failure ofBoth(Failure ofOriginal) {
        @Nullable Handle<R> second = copy;
        @Nullable Failure ofCopy = second == null ? null : second.failureNow();
        if (ofOriginal.mayHaveRun() || ofCopy == null || !ofCopy.mayHaveRun()) {
            return ofOriginal;
        }
        return switch (ofOriginal) {
            case Failure.Cancelled _ -> new Failure.Cancelled(true, false);
            case Failure.TimedOut late -> new Failure.TimedOut(Failure.TimedOut.Phase.RUNNING, late.timeout());
            default -> ofCopy;
        };
    }

    /// Called at most once, before a success is published.
    protected abstract void succeeded(boolean byCopy);

    /// Called at most once, before a failure is published.
    protected abstract void failed(Failure failure);

    @Override
    public final TaskId id() {
        return original.id();
    }

    @Override
    public final void cancel() {
        cancelCopy();
        original.cancel();
    }

    /// That of the call that is further, so that a copy does not set it back.
    @Override
    public final Progress progress() {
        @Nullable Handle<R> second = copy;
        Progress ofOriginal = original.progress();
        Progress ofCopy = second == null ? Progress.NONE : second.progress();
        return ofCopy.done() > ofOriginal.done() || ofOriginal.equals(Progress.NONE) ? ofCopy : ofOriginal;
    }

    /// No copy is added after the original has ended, but one may be added just then.
    private synchronized Handle<R> lastSpawned() {
        return Objects.requireNonNullElse(copy, original);
    }

    @Override
    public final Map<String, Long> programs() {
        return (hasSucceeded(original) ? original : lastSpawned()).programs();
    }

    @Override
    public final boolean isSettled() {
        return original.isSettled() && lastSpawned().isSettled();
    }

    @Override
    public final void whenSettled(Runnable action) {
        original.whenSettled(() -> lastSpawned().whenSettled(action));
    }

    @Override
    public final boolean waitsToStart() {
        return original.waitsToStart() && lastSpawned().waitsToStart();
    }

    @Override
    public final boolean waitsInQueue() {
        return original.waitsInQueue();
    }
}
