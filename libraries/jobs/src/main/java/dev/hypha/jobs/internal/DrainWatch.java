package dev.hypha.jobs.internal;

import dev.hypha.NodeInfo;
import dev.hypha.TaskContext;
import java.time.Duration;

/// Interrupts the current thread when its node drains, so that a long job continues on other nodes, and the drain need
/// not wait for it.
public final class DrainWatch implements AutoCloseable {
    private static final Duration LOOK = Duration.ofMillis(200);

    private final Thread watched = Thread.currentThread();
    private boolean closed;

    /// Starts to watch.
    ///
    /// @param grace how long the thread may continue after the drain has begun
    public DrainWatch(TaskContext task, Duration grace) {
        Thread.startVirtualThread(() -> watch(task, grace));
    }

    private synchronized void watch(TaskContext task, Duration grace) {
        try {
            for (Duration left = grace; !closed; wait(LOOK.toMillis())) {
                if (task.runtime().self().state() == NodeInfo.State.DRAINING) {
                    if (!left.isPositive()) {
                        watched.interrupt();
                        return;
                    }
                    left = left.minus(LOOK);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        notifyAll();
    }
}
