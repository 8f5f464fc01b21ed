package dev.hypha.core.internal.caller;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// Runs short tasks of the application one after the other on a virtual thread, as a thread for each would cost more
/// than they do. While tasks wait, another thread is always on its way, so a task that blocks holds up no other.
/// Thread safe.
public final class SharedThreads {
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isOnItsWay = new AtomicBoolean();

    /// Adds a task, which may wait until [#start].
    public void add(Runnable task) {
        tasks.add(task);
    }

    public void start() {
        if (!tasks.isEmpty() && !isOnItsWay.get() && isOnItsWay.compareAndSet(false, true)) {
            try {
                Thread.startVirtualThread(this::runAll);
            } catch (OutOfMemoryError e) {
                isOnItsWay.set(false);
                throw e;
            }
        }
    }

    private void runAll() {
        isOnItsWay.set(false);
        for (@Nullable Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            try {
                start();
            } finally {
                task.run();
            }
            var _ = Thread.interrupted(); // it was not meant for the next task
        }
    }
}
