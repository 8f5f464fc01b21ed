package dev.hypha.graph.internal.engine;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/// Waits for events that are expected soon: a worker that has completed its part of a superstep waits for others that
/// are about to. At first it only yields its processor to threads that want it, because waking a sleeping thread
/// takes longer.
final class YieldingWait {
    private static final long MOMENT_NANOS = TimeUnit.MICROSECONDS.toNanos(200);

    private YieldingWait() {}

    /// Takes an element from a queue.
    @SuppressWarnings("ThreadPriorityCheck") // to yield is a courtesy; nothing depends on it
    static <T> T take(BlockingQueue<T> queue) throws InterruptedException {
        long begin = System.nanoTime();
        do {
            T found = queue.poll();
            if (found != null) {
                return found;
            }
            Thread.yield();
        } while (System.nanoTime() - begin < MOMENT_NANOS);
        return queue.take();
    }
}
