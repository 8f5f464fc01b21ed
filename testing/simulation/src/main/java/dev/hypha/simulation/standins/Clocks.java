package dev.hypha.simulation.standins;

import dev.hypha.simulation.engine.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Readings of the time, and waits with a timeout.
public final class Clocks {
    private static final Instant EPOCH = Instant.parse("2030-01-01T00:00:00Z");
    private static final long LOOK_NANOS_MIN = 100_000;
    private static final long LOOK_NANOS_MAX = 10_000_000;

    private Clocks() {}

    @Replaces(System.class)
    public static long nanoTime() {
        return Scheduler.current().nanos();
    }

    @Replaces(System.class)
    public static long currentTimeMillis() {
        return now().toEpochMilli();
    }

    @Replaces(Instant.class)
    public static Instant now() {
        return EPOCH.plusNanos(nanoTime());
    }

    @Replaces(LockSupport.class)
    public static void parkNanos(long nanos) {
        Scheduler.current().park(nanos);
    }

    @Replaces(LockSupport.class)
    public static void parkNanos(Object blocker, long nanos) {
        parkNanos(nanos);
    }

    @Replaces(Thread.class)
    public static void sleep(long millis) throws InterruptedException {
        sleep(Duration.ofMillis(millis));
    }

    @Replaces(Thread.class)
    public static void sleep(Duration time) throws InterruptedException {
        var _ = parkUntil(() -> false, time.toNanos());
    }

    @Replaces(Thread.class)
    public static boolean join(Thread thread, Duration time) throws InterruptedException {
        return lookUntil(() -> !Threads.isAlive(thread), time.toNanos());
    }

    @Replaces(Future.class)
    public static Object get(Future<?> future, long time, TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        if (!lookUntil(future::isDone, unit.toNanos(time))) {
            throw new TimeoutException();
        }
        return future.get();
    }

    @Replaces(CountDownLatch.class)
    public static boolean await(CountDownLatch latch, long time, TimeUnit unit) throws InterruptedException {
        return lookUntil(() -> latch.getCount() == 0, unit.toNanos(time));
    }

    @Replaces(Semaphore.class)
    public static boolean tryAcquire(Semaphore semaphore, long time, TimeUnit unit) throws InterruptedException {
        return lookUntil(() -> semaphore.availablePermits() > 0, unit.toNanos(time)) && semaphore.tryAcquire();
    }

    @Replaces(CompletableFuture.class)
    public static <T> CompletableFuture<T> completeOnTimeout(
            CompletableFuture<T> future, T value, long time, TimeUnit unit) {
        delayedExecutor(time, unit, Runnable::run).execute(() -> future.complete(value));
        return future;
    }

    @Replaces(CompletableFuture.class)
    public static <T> CompletableFuture<T> orTimeout(CompletableFuture<T> future, long time, TimeUnit unit) {
        delayedExecutor(time, unit, Runnable::run).execute(() -> future.completeExceptionally(new TimeoutException()));
        return future;
    }

    @Replaces(BlockingQueue.class)
    public static @Nullable Object poll(BlockingQueue<?> queue, long time, TimeUnit unit) throws InterruptedException {
        return lookUntil(() -> !queue.isEmpty(), unit.toNanos(time)) ? queue.poll() : null;
    }

    @Replaces(CompletableFuture.class)
    public static Executor delayedExecutor(long time, TimeUnit unit, Executor executor) {
        return task -> Thread.startVirtualThread(() -> {
            Scheduler.current().pass(unit.toNanos(time));
            executor.execute(task);
        });
    }

    /// Waits for a condition whose change unparks this thread.
    static boolean parkUntil(BooleanSupplier condition, long nanos) throws InterruptedException {
        Threads.checkMayWait();
        long start = nanoTime();
        while (!Thread.interrupted()) {
            long left = nanos - (nanoTime() - start);
            if (condition.getAsBoolean() || left <= 0) {
                return condition.getAsBoolean();
            }
            parkNanos(left);
        }
        throw new InterruptedException();
    }

    /// Waits for a condition within the JDK, of whose change nobody tells.
    private static boolean lookUntil(BooleanSupplier condition, long nanos) throws InterruptedException {
        long left = nanos;
        for (long pause = LOOK_NANOS_MIN; left > 0; pause = Math.min(4 * pause, LOOK_NANOS_MAX)) {
            if (parkUntil(condition, Math.min(pause, left))) {
                return true;
            }
            left -= pause;
        }
        return condition.getAsBoolean();
    }
}
