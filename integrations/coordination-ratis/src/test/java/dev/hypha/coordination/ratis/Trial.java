package dev.hypha.coordination.ratis;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.util.function.CheckedConsumer;

/// The size of the scenarios. The build runs short forms, and does not judge times. `./hypha trial` runs the full
/// ones with default settings, and also fails if a limit is exceeded.
final class Trial {
    static final boolean FULL = Boolean.getBoolean("hypha.trial");
    static final long SEED = Long.getLong("hypha.test.seed", 1);

    private Trial() {}

    static int size(int brief, int full) {
        return FULL ? full : brief;
    }

    static void limit(String what, double measured, double limit) {
        if (FULL) {
            System.out.printf(Locale.ROOT, "trial: %s: %.2f (limit %.0f)%n", what, measured, limit);
            assertTrue(measured <= limit, what + ": " + measured);
        }
    }

    static <T> T within(int seconds, String what, Callable<T> action) throws Exception {
        long begun = System.nanoTime();
        T result = action.call();
        limit("seconds until " + what, (System.nanoTime() - begun) / 1e9, seconds);
        return result;
    }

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
