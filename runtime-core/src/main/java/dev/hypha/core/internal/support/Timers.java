package dev.hypha.core.internal.support;

import dev.hypha.spi.internal.ErrorGuard;
import dev.hypha.spi.internal.NodeThread;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// Runs actions later, such as deadlines, grace periods and retries. There is only one thread, so actions must be
/// short, or hand their work over to other threads. An action for which there was no memory runs again.
public final class Timers implements AutoCloseable {
    private final ScheduledThreadPoolExecutor executor;
    private final ErrorGuard guard = new ErrorGuard("a timer");

    private static final class TimerThread extends Thread implements NodeThread {
        TimerThread(Runnable work, String name) {
            super(null, work, name, 0, false);
            setDaemon(true);
        }
    }

    public Timers(String nodeName) {
        executor = new ScheduledThreadPoolExecutor(1, work -> new TimerThread(work, "hypha-timers-" + nodeName));
        executor.setRemoveOnCancelPolicy(true);
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    /// Runs an action later, unless the returned future is cancelled or the timers are closed first.
    public Future<?> afterNanos(long nanos, Runnable action) {
        try {
            return executor.schedule(() -> run(action), nanos, TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.completedFuture(null); // closed: the action never runs
        }
    }

    public Future<?> afterMillis(long millis, Runnable action) {
        return afterNanos(TimeUnit.MILLISECONDS.toNanos(millis), action);
    }

    /// Runs an action repeatedly, until the timers are closed, whatever it throws.
    public void everyMillis(long millis, Runnable action) {
        var unusedUntilClosed =
                executor.scheduleWithFixedDelay(() -> run(action), millis, millis, TimeUnit.MILLISECONDS);
    }

    private void run(Runnable action) {
        try {
            ErrorGuard.untilMemory(action);
        } catch (Throwable e) {
            guard.failed(e);
        }
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }
}
