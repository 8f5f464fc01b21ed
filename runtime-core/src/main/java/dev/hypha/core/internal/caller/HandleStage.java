package dev.hypha.core.internal.caller;

import dev.hypha.core.internal.callee.RunningCall;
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

    private @Nullable Object below;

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
            Thread.startVirtualThread(() -> typed.complete(this));
        } else {
            typed.complete(this);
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
        return VIRTUAL;
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new HandleStage<>();
    }
}
