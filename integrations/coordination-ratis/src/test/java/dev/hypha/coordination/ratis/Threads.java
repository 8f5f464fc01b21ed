package dev.hypha.coordination.ratis;

import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.util.function.CheckedConsumer;

/// Runs the clients of a scenario.
final class Threads {
    private Threads() {}

    /// Runs the numbers below a count on many threads.
    static void inParallel(int count, int threads, CheckedConsumer<Integer, Exception> action) throws Exception {
        AtomicInteger next = new AtomicInteger();
        try (ExecutorService pool = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Boolean> each : pool.<Boolean>invokeAll(Collections.nCopies(threads, () -> {
                for (int i = next.getAndIncrement(); i < count; i = next.getAndIncrement()) {
                    action.accept(i);
                }
                return true;
            }))) {
                each.get();
            }
        }
    }

    static <T> Future<T> inBackground(Callable<T> action) {
        FutureTask<T> task = new FutureTask<>(action);
        Thread.startVirtualThread(task);
        return task;
    }
}
