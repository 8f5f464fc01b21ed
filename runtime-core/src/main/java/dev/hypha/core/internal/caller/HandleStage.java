package dev.hypha.core.internal.caller;

import dev.hypha.core.internal.callee.RunningCall;
import dev.hypha.core.internal.frames.Callers;
import dev.hypha.spi.internal.NodeThread;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// The asynchronous view of a call. Its `Async` methods run on virtual threads.
final class HandleStage<R> extends CompletableFuture<R> implements Handle.Waiter {
    private static final Executor VIRTUAL = Thread::startVirtualThread;

    private final Callers callers;
    private @Nullable Object below;

    /// @param callers those for whom its dependents run
    HandleStage(Callers callers) {
        this.callers = callers;
    }

    @Override
    public @Nullable Object below() {
        return below;
    }

    @Override
    public void putOn(@Nullable Object top) {
        below = top;
    }

    @Override
    public void ended(Handle<?> handle) {
        @SuppressWarnings("unchecked") // it was registered with a handle of R
        Handle<R> typed = (Handle<R>) handle;
        if (handle.failureNow() != null && NodeThread.isCurrent()) {
            // The exception asks the program's retry conditions, and a deadline must not wait for dependents.
            defaultExecutor().execute(() -> typed.complete(this));
        } else {
            ClosureCallers.run(callers, () -> typed.complete(this));
        }
    }

    @Override
    public R get() throws InterruptedException, ExecutionException {
        try (Lent _ = lend()) {
            return super.get();
        }
    }

    @Override
    public R get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        try (Lent _ = lend()) {
            return super.get(timeout, unit);
        }
    }

    @Override
    public R join() {
        try (Lent _ = lend()) {
            return super.join();
        }
    }

    private interface Lent extends AutoCloseable {
        @Override
        void close();
    }

    /// Lends out the slot of the call that is about to wait, as `JoinHandle.join` does.
    private Lent lend() {
        @Nullable RunningCall running = isDone() ? null : RunningCall.currentOrNull();
        if (running == null || running.isInline()) {
            return () -> {};
        }
        running.blocked();
        return running::unblocked;
    }

    @Override
    public Executor defaultExecutor() {
        return callers.isNone() ? VIRTUAL : task -> VIRTUAL.execute(() -> ClosureCallers.run(callers, task));
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new HandleStage<>(callers);
    }
}
