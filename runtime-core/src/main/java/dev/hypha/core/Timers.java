package dev.hypha.core;

import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// Runs actions later, such as deadlines, grace periods and retries. There is only one thread, so actions must be
/// short, or hand their work over to other threads.
final class Timers implements AutoCloseable {
    private final ScheduledThreadPoolExecutor executor;

    Timers(String nodeName) {
        executor = new ScheduledThreadPoolExecutor(
                1, Thread.ofPlatform().daemon().name("hypha-timers-" + nodeName).factory());
        executor.setRemoveOnCancelPolicy(true);
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    /// Runs an action later, unless the returned future is cancelled or the timers are closed first.
    Future<?> afterNanos(long nanos, Runnable action) {
        try {
            return executor.schedule(action, nanos, TimeUnit.NANOSECONDS);
        } catch (java.util.concurrent.RejectedExecutionException e) {
            return java.util.concurrent.CompletableFuture.completedFuture(null); // closed: the action never runs
        }
    }

    Future<?> afterMillis(long millis, Runnable action) {
        return afterNanos(TimeUnit.MILLISECONDS.toNanos(millis), action);
    }

    /// Runs an action repeatedly, until the timers are closed.
    void everyMillis(long millis, Runnable action) {
        var unusedUntilClosed = executor.scheduleWithFixedDelay(action, millis, millis, TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }
}
