package dev.hypha.core.internal.caller;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hypha.Call;
import dev.hypha.JoinHandle;
import dev.hypha.JoinScope.Counts;
import dev.hypha.Outcome;
import dev.hypha.Progress;
import dev.hypha.core.internal.callee.RunningCall;
import dev.hypha.core.internal.support.TimeLimit;
import dev.hypha.spi.internal.NodeThread;
import dev.hypha.spi.internal.OnceLog;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The state of a scope, guarded by the monitor of this object: its running calls, and the calls with
/// unread outcomes.
///
/// @param <R> the type of the results
final class ScopeCalls<R> {
    /// For the listeners of a cancelled call, and for the way to its node and back.
    private static final Duration REPORT_SLACK = Duration.ofSeconds(2);

    private static final Duration NOTABLE_WAIT = Duration.ofSeconds(1);
    private static final OnceLog WAITS = new OnceLog(ScopeCalls.class);

    private final ScopeWindow window;
    private final Duration cancelGrace;

    /// The calls that have an outcome, while their functions or nested calls still run.
    private final Set<Member<?>> unsettled = new LinkedHashSet<>();

    /// When the last of them counts as abandoned, if its node reports nothing.
    private TimeLimit abandonment = TimeLimit.NONE;

    @GuardedBy("this")
    private final Set<Member<?>> running = new LinkedHashSet<>();

    @GuardedBy("this")
    private TimeLimit step = TimeLimit.of(ScopeWindow.STEP);

    @GuardedBy("this")
    private int unread;

    @GuardedBy("this")
    private long spawned;

    @GuardedBy("this")
    private long succeeded;

    @GuardedBy("this")
    private long failed;

    @GuardedBy("this")
    private boolean cancelled;

    private volatile @Nullable ProgressTeller<R> teller;

    ScopeCalls(ScopeWindow window, Duration cancelGrace) {
        this.window = window;
        this.cancelGrace = cancelGrace;
    }

    /// Calls whose outcomes are read together.
    ///
    /// @param <T> the type of the inputs for which the calls were spawned
    final class Batch<T> {
        private final Queue<Member<T>> ended = new ArrayDeque<>();
        private int running;
        private boolean abandoned;

        boolean isIdle() {
            synchronized (ScopeCalls.this) {
                return running == 0 && ended.isEmpty();
            }
        }

        /// Waits for the next call to end.
        Member<T> next() throws InterruptedException {
            return Objects.requireNonNull(nextOrRoom(false));
        }

        /// Waits for the next call to end, or for room in the window, which calls of other batches may leave.
        ///
        /// @param wantsRoom whether to return when there is room
        /// @return null if there is room and no call has ended
        @Nullable
        Member<T> nextOrRoom(boolean wantsRoom) throws InterruptedException {
            synchronized (ScopeCalls.this) {
                while (true) {
                    @Nullable Member<T> member = ended.poll();
                    if (member != null) {
                        member.read();
                        unread--;
                        ScopeCalls.this.notifyAll();
                        return member;
                    }
                    if (wantsRoom && hasRoom()) {
                        return null;
                    }
                    if (running == 0) {
                        throw new NoSuchElementException("no call of the scope is unfinished or unread");
                    }
                    waitHere(wantsRoom ? untilNextStep() : TimeLimit.NONE);
                }
            }
        }

        /// Cancels the running calls. Their outcomes are not read any more.
        void abandon() {
            synchronized (ScopeCalls.this) {
                abandoned = true;
                unread -= ended.size();
                ended.forEach(Member::read);
                ended.clear();
                ScopeCalls.this.notifyAll();
            }
            cancelIf(member -> member.batch == this);
        }

        /// Adds a call that was just spawned.
        void add(T input, Handle<R> handle) {
            Member<T> member = new Member<>(input, handle, this);
            synchronized (ScopeCalls.this) {
                ScopeCalls.this.running.add(member);
                window.spawned(handle.call().function());
                running++;
                spawned++;
                if (cancelled) {
                    handle.cancel();
                }
            }
            handle.whenEnded(member);
            if (!Progress.NONE.equals(handle.progress())) {
                member.progressed(handle); // it had progress before the listener was added
            }
        }
    }

    /// A call of the scope.
    ///
    /// @param <T> the type of the input for which it was spawned
    final class Member<T> extends Handle.StackedWaiter {
        private final T input;
        private final Handle<R> handle;
        private final Batch<T> batch;

        private Member(T input, Handle<R> handle, Batch<T> batch) {
            this.input = input;
            this.handle = handle;
            this.batch = batch;
        }

        T input() {
            return input;
        }

        Outcome<R> outcome() {
            return handle.outcomeNow();
        }

        /// Drops unreported progress of the call, because its outcome is read.
        private void read() {
            @Nullable ProgressTeller<R> known = teller;
            if (known != null) {
                known.forget(handle);
            }
        }

        @Override
        public void progressed(Handle<?> unusedAsItIsKnown) {
            @Nullable ProgressTeller<R> known = teller;
            if (known != null) {
                known.reported(handle);
            }
        }

        @Override
        public void ended(Handle<?> unusedAsItIsKnown) {
            synchronized (ScopeCalls.this) {
                running.remove(this);
                if (!handle.isSettled()) {
                    unsettled.add(this);
                    abandonment = TimeLimit.of(cancelGrace.plus(REPORT_SLACK));
                    handle.whenSettled(() -> settled(this));
                }
                batch.running--;
                if (batch.abandoned) {
                    read();
                } else {
                    batch.ended.add(this);
                    unread++;
                }
                if (handle.failureNow() == null) {
                    succeeded++;
                } else {
                    failed++;
                }
                ScopeCalls.this.notifyAll();
            }
        }
    }

    private synchronized void settled(Member<?> member) {
        unsettled.remove(member);
        notifyAll();
    }

    /// Waits until the window has room.
    ///
    /// @return false if the scope is cancelled
    synchronized boolean awaitRoom() throws InterruptedException {
        // A program cannot know how many unread outcomes fit into an adaptive window.
        while (!cancelled && isFull(running.size() + (window.isAdaptive() ? 0 : unread))) {
            if (running.isEmpty()) {
                throw new IllegalStateException("the scope's window of " + window.size()
                        + " is full of unread outcomes; read them by next(), or open it with a larger window");
            }
            waitHere(untilNextStep());
        }
        return !cancelled;
    }

    @GuardedBy("this")
    private boolean isFull(int held) {
        if (window.isAdaptive() && step.isOver()) {
            step = TimeLimit.of(ScopeWindow.STEP);
            window.adapt(count(handle -> !handle.waitsToStart()), count(Handle::waitsInQueue), succeeded + failed);
        }
        return window.isFull(held);
    }

    @GuardedBy("this")
    private int count(Predicate<Handle<R>> which) {
        return (int) running.stream().filter(each -> which.test(each.handle)).count();
    }

    @GuardedBy("this")
    private TimeLimit untilNextStep() {
        return window.isAdaptive() && !cancelled ? step : TimeLimit.NONE;
    }

    synchronized boolean hasRoom() {
        return !cancelled && !isFull(running.size() + unread);
    }

    synchronized boolean isCancelled() {
        return cancelled;
    }

    /// Sets the listener of the calls' progress.
    ///
    /// @return false if there already is one
    synchronized boolean tell(ProgressTeller<R> listening) {
        if (teller != null) {
            return false;
        }
        teller = listening;
        return true;
    }

    /// The calls without an outcome, in the order in which they were spawned.
    synchronized List<JoinHandle<R>> running() {
        List<JoinHandle<R>> handles = new ArrayList<>(running.size());
        running.forEach(each -> handles.add(each.handle));
        return Collections.unmodifiableList(handles);
    }

    /// A call of the scope, unless a fixed window is all that holds further ones back.
    synchronized Optional<Call<R>> heldUpByWorkers() {
        if (cancelled) {
            return Optional.empty();
        }
        return running.stream()
                .filter(each -> window.isAdaptive() || each.handle.waitsToStart())
                .findFirst()
                .map(each -> each.handle.call());
    }

    synchronized Counts counts() {
        return new Counts(spawned, succeeded, failed);
    }

    /// Cancels all calls, and prevents new ones.
    void cancel() {
        synchronized (this) {
            cancelled = true;
            notifyAll();
        }
        cancelIf(_ -> true);
    }

    private void cancelIf(Predicate<Member<?>> chosen) {
        List<Member<?>> cancelling;
        synchronized (this) {
            cancelling = new ArrayList<>(running);
        }
        for (Member<?> each : cancelling) {
            if (chosen.test(each)) {
                each.handle.cancel();
            }
        }
    }

    /// Waits until no call runs, and the listener has returned.
    ///
    /// @param includesFunctions whether to wait for nested calls too, and for functions whose calls have an outcome
    void awaitEnd(boolean includesFunctions) {
        awaitWhile(this::hasRunning, () -> TimeLimit.NONE);
        if (includesFunctions && !NodeThread.isCurrent()) {
            TimeLimit notable = TimeLimit.of(NOTABLE_WAIT);
            awaitWhile(() -> !unsettled.isEmpty(), () -> abandonment.orSooner(notable));
            unsettledFunction().filter(_ -> notable.isOver()).ifPresent(this::warnOfWait);
            awaitWhile(() -> !unsettled.isEmpty(), () -> abandonment);
        }
        @Nullable ProgressTeller<R> known = teller;
        if (known != null) {
            known.close();
        }
    }

    private synchronized boolean hasRunning() {
        return !running.isEmpty();
    }

    /// An interrupt does not end the wait, but is kept for later code.
    private synchronized void awaitWhile(BooleanSupplier condition, Supplier<TimeLimit> limit) {
        boolean interrupted = false;
        while (condition.getAsBoolean() && !limit.get().isOver()) {
            try {
                waitHere(limit.get());
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized Optional<String> unsettledFunction() {
        return unsettled.stream()
                .findFirst()
                .map(each -> each.handle.call().function().name());
    }

    private void warnOfWait(String function) {
        WAITS.warn(
                function,
                "HYP-CALL-021 closing a scope waits for " + function + ", or for a call that it has spawned, although"
                        + " its outcome is known. That can take the grace period of " + cancelGrace.toMillis()
                        + " ms. Let the function end when it is interrupted, or call waitOnlyForOutcomes() on the scope");
    }

    /// Waits once on this monitor; callers must then check their condition again. If a running call waits, it
    /// lends out its slot.
    @SuppressWarnings("WaitNotInLoop") // the callers have the loops
    private void waitHere(TimeLimit limit) throws InterruptedException {
        @Nullable RunningCall current = RunningCall.currentOrNull();
        if (current != null) {
            current.blocked();
        }
        try {
            if (limit.isNone()) {
                wait();
            } else {
                wait(Math.max(1, TimeUnit.NANOSECONDS.toMillis(limit.remainingNanos())));
            }
        } finally {
            if (current != null) {
                current.unblocked();
            }
        }
    }
}
