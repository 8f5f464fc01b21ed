package dev.hypha.simulation.standins;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// Stands in for a pool of threads, with a new thread for each task.
public final class PoolExecutor extends ThreadPoolExecutor {
    /// Takes the arguments of the pool.
    public PoolExecutor(
            int core, int max, long keep, TimeUnit unit, BlockingQueue<Runnable> queue, ThreadFactory factory) {
        super(core, max, keep, unit, queue, factory);
    }

    @Override
    public void execute(Runnable task) {
        Threads.start(getThreadFactory().newThread(task));
    }
}
