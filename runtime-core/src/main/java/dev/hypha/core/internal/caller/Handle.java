package dev.hypha.core.internal.caller;

import dev.hypha.Call;
import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.Outcome;
import dev.hypha.Outcome.Failed;
import dev.hypha.Outcome.Success;
import dev.hypha.core.internal.callee.RunningCall;
import dev.hypha.core.internal.support.Fields;
import dev.hypha.core.internal.support.TimeLimit;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// The outcome of a spawned call, which is set once, and the threads and objects that wait for it.
///
/// A call for which nobody waits yet needs no other object than this one. The waiters form a Treiber stack (IBM
/// RJ 5118, 1986) in [#state]. The outcome replaces the stack in one atomic step, so that no waiter is missed. The
/// first waiter is usually a thread; it is stored directly, without a node of the stack.
@SuppressWarnings("ReferenceEquality") // its constants are compared by identity
public abstract class Handle<R> implements JoinHandle<R> {
    private static final VarHandle STATE = Fields.handle(MethodHandles.lookup(), "state", Object.class);

    /// Represents a null result, because null means that there is no outcome yet.
    private static final Object NULL = new Object();

    /// Replaced at most once, before the call is placed.
    private Call<R> call;

    /// The waiters until the call has ended: null, a [Thread] or a [Waiter]. Then permanently the outcome: [#NULL], a
    /// value, or a [Failed]. No function can return an object of the classes of waiters.
    private volatile @Nullable Object state;

    public Handle(Call<R> call) {
        this.call = call;
    }

    @Override
    public final Call<R> call() {
        return call;
    }

    @Override
    public final boolean isDone() {
        return isOutcome(state);
    }

    private static boolean isOutcome(@Nullable Object state) {
        return state != null && !(state instanceof Thread || state instanceof Waiter);
    }

    /// Gives the call the version of its unit.
    public final void runsIn(String version) {
        call = call.in(version);
    }

    /// Sets the outcome. Called once, by the thread that has ended the call.
    ///
    /// @param outcome the result, or a [Failed]
    protected final void publish(@Nullable Object outcome) {
        @Nullable Object waiting = STATE.getAndSet(this, outcome == null ? NULL : outcome);
        ended();
        while (waiting != null) {
            if (waiting instanceof Thread thread) {
                LockSupport.unpark(thread);
                break;
            }
            Waiter waiter = (Waiter) waiting;
            waiting = waiter.below();
            waiter.ended(this);
        }
    }

    /// Called once by the thread that ends the call, before the waiters are notified.
    protected abstract void ended();

    /// Whether the call has ended, and its function and all nested calls have stopped or are abandoned.
    public abstract boolean isSettled();

    /// Runs a quick action when the call is settled, at once if it is.
    public abstract void whenSettled(Runnable action);

    @Override
    public final R join() throws InterruptedException {
        await(0);
        Object ended = state;
        if (ended instanceof Failed<?> failed) {
            throw new dev.hypha.CallFailedException(call, failed.failure());
        }
        return value(ended);
    }

    @Override
    public final Outcome<R> outcome() throws InterruptedException {
        await(0);
        return outcomeNow();
    }

    @Override
    public final Optional<Outcome<R>> outcome(Duration timeout) throws InterruptedException {
        if (timeout.isPositive() && !isDone()) {
            await(System.nanoTime() + TimeLimit.saturatedNanos(timeout));
        }
        return isDone() ? Optional.of(outcomeNow()) : Optional.empty();
    }

    /// The outcome of a call that has ended.
    public final Outcome<R> outcomeNow() {
        Object ended = state;
        if (ended instanceof Failed<?>) {
            @SuppressWarnings("unchecked") // it was made of this call
            Failed<R> failed = (Failed<R>) ended;
            return failed;
        }
        return new Success<>(value(ended));
    }

    /// The failure of the call; null if it has succeeded, or has not ended yet.
    public final @Nullable Failure failureNow() {
        return state instanceof Failed<?> failed ? failed.failure() : null;
    }

    @SuppressWarnings({"unchecked", "NullAway"}) // a null result is a value of R where R admits it
    private R value(@Nullable Object ended) {
        return ended == NULL ? null : (R) ended;
    }

    /// Waits until the outcome is known, or `System.nanoTime()` reaches `untilNanos` (0: no limit).
    private void await(long untilNanos) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        if (isDone()) {
            return;
        }
        Thread self = Thread.currentThread();
        push(self);
        @Nullable RunningCall running = RunningCall.currentOrNull();
        if (running != null) {
            running.blocked();
        }
        try {
            while (!isDone()) {
                if (untilNanos == 0) {
                    LockSupport.park(this);
                } else {
                    long left = untilNanos - System.nanoTime();
                    if (left <= 0) {
                        return;
                    }
                    LockSupport.parkNanos(this, left);
                }
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
            }
        } finally {
            if (running != null) {
                running.unblocked();
            }
        }
    }

    private void push(Thread thread) {
        // A thread that asks again and again with a timeout is added once.
        @Nullable Object top = state;
        if (top == thread || (top instanceof ParkedThread parked && parked.thread == thread)) {
            return;
        }
        if (!STATE.compareAndSet(this, null, thread)) {
            whenEnded(new ParkedThread(thread));
        }
    }

    /// Calls `waiter` when the call has ended. If it has already ended, this happens immediately and on
    /// this thread.
    final void whenEnded(Waiter waiter) {
        while (true) {
            @Nullable Object top = state;
            if (isOutcome(top)) {
                waiter.ended(this);
                return;
            }
            waiter.putOn(top);
            if (STATE.compareAndSet(this, top, waiter)) {
                return;
            }
        }
    }

    /// Notifies the waiters that [#progress] has changed.
    public final void tellProgress() {
        @Nullable Object waiting = state;
        while (waiting instanceof Waiter waiter) {
            waiter.progressed(this);
            waiting = waiter.below();
        }
    }

    @Override
    public final CompletionStage<R> asStage() {
        @Nullable RunningCall running = RunningCall.currentOrNull();
        if (running != null) {
            running.usesFutures();
        }
        HandleStage<R> stage = new HandleStage<>(ClosureCallers.current());
        whenEnded(stage);
        return stage;
    }

    /// Is notified of the end of a call.
    interface Waiter {
        /// The next lower element of the stack that contains this waiter.
        @Nullable
        Object below();

        /// Puts this waiter onto a stack.
        void putOn(@Nullable Object top);

        /// Called once by the thread that ended the call; must be quick.
        void ended(Handle<?> handle);

        /// Called by a thread that may be an event loop; must be quick.
        default void progressed(Handle<?> handle) {}
    }

    /// A waiter that stores its position in the stack.
    abstract static class StackedWaiter implements Waiter {
        private @Nullable Object below;

        @Override
        public final @Nullable Object below() {
            return below;
        }

        @Override
        public final void putOn(@Nullable Object top) {
            below = top;
        }
    }

    private static final class ParkedThread extends StackedWaiter {
        private final Thread thread;

        ParkedThread(Thread thread) {
            this.thread = thread;
        }

        @Override
        public void ended(Handle<?> handle) {
            LockSupport.unpark(thread);
        }
    }

    /// Completes a stage with the outcome, without creating an [Outcome] for a success.
    public final void complete(java.util.concurrent.CompletableFuture<R> stage) {
        Object ended = state;
        if (ended instanceof Failed<?> failed) {
            stage.completeExceptionally(new dev.hypha.CallFailedException(call, failed.failure()));
        } else {
            stage.complete(value(ended));
        }
    }

    /// The hashes of the programs that have made its result, by their names.
    public Map<String, Long> programs() {
        return Map.of();
    }

    /// Whether the current attempt has certainly not started.
    public abstract boolean waitsToStart();

    /// Whether the call waits in the queue of this node or of another one.
    public abstract boolean waitsInQueue();
}
