package dev.hypha.wasm.internal;

import dev.hypha.TaskContext;
import dev.hypha.spi.TaskBinding;
import dev.hypha.spi.internal.DelegatingCall;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The platform threads on which guests run. A guest that computes on a virtual thread would hold its carrier, and
/// with it the node's other calls. Thread safe.
public final class GuestThreads implements AutoCloseable {
    /// Enough for the [Interpreter]'s deepest calls, whatever `-Xss` says.
    private static final long STACK_BYTES = 4 << 20;

    private static final long INTERRUPT_AGAIN_NANOS = 20_000_000;

    private final ThreadPoolExecutor pool;

    private static final class GuestThread extends Thread {
        GuestThread(Runnable work, String name) {
            super(null, work, name, STACK_BYTES, false);
        }
    }

    /// Creates a pool whose threads start on demand.
    public GuestThreads(int count) {
        AtomicInteger numbers = new AtomicInteger();
        pool = new ThreadPoolExecutor(count, count, 1, TimeUnit.MINUTES, new LinkedBlockingQueue<>(), work -> {
            Thread thread = new GuestThread(work, "hypha-wasm-" + numbers.incrementAndGet());
            thread.setDaemon(true);
            thread.setContextClassLoader(GuestThreads.class.getClassLoader());
            return thread;
        });
        pool.allowCoreThreadTimeOut(true);
    }

    static boolean isCurrent() {
        return Thread.currentThread() instanceof GuestThread;
    }

    long running() {
        return pool.getActiveCount();
    }

    long waiting() {
        return pool.getQueue().size();
    }

    /// Runs a guest as a part of the call on this thread. When this returns, the guest has ended.
    ///
    /// @param limit counts from the moment when the guest gets a thread
    <T> T run(Supplier<T> guest, Duration limit) throws InterruptedException, TimeoutException {
        Job<T> job = new Job<>(guest, TaskBinding.CURRENT.isBound() ? TaskBinding.CURRENT.get() : null);
        pool.execute(job);
        Runnable endDelegation = DelegatingCall.delegate(job.task, job::runner);
        try {
            return job.await(limit.toNanos());
        } catch (InterruptedException | TimeoutException e) {
            job.stop();
            throw e;
        } finally {
            endDelegation.run();
        }
    }

    @Override
    public void close() {
        pool.shutdownNow().forEach(each -> ((Job<?>) each).result.cancel(false));
    }

    private static final class Job<T> implements Runnable {
        private final Supplier<T> guest;
        private final @Nullable TaskContext task;
        private final CompletableFuture<T> result = new CompletableFuture<>();
        private @Nullable Thread runner;
        private boolean stopped;
        private long startedNanos;

        Job(Supplier<T> guest, @Nullable TaskContext task) {
            this.guest = guest;
            this.task = task;
        }

        @Override
        public void run() {
            if (!begin()) {
                return;
            }
            try {
                T value = task == null
                        ? guest.get()
                        : ScopedValue.where(TaskBinding.CURRENT, task).call(guest::get);
                result.complete(value);
            } catch (RuntimeException | Error e) {
                result.completeExceptionally(e);
            } finally {
                end();
            }
        }

        private synchronized boolean begin() {
            runner = stopped ? null : Thread.currentThread();
            startedNanos = System.nanoTime();
            return !stopped;
        }

        /// No interrupt comes after this, and the pool clears the last one.
        private synchronized void end() {
            runner = null;
        }

        synchronized Optional<Thread> runner() {
            return Optional.ofNullable(runner);
        }

        private synchronized long nanosRun() {
            return runner == null ? 0 : System.nanoTime() - startedNanos;
        }

        T await(long limitNanos) throws InterruptedException, TimeoutException {
            while (true) {
                try {
                    return result.get(limitNanos - nanosRun(), TimeUnit.NANOSECONDS);
                } catch (TimeoutException e) {
                    if (nanosRun() >= limitNanos) {
                        throw e;
                    }
                } catch (ExecutionException e) {
                    if (e.getCause() instanceof Error error) {
                        throw error;
                    }
                    throw (RuntimeException) Objects.requireNonNull(e.getCause());
                }
            }
        }

        /// Interrupts again and again, because a host function may swallow an interrupt.
        void stop() {
            while (interrupt()) {
                try {
                    var _ = result.get(INTERRUPT_AGAIN_NANOS, TimeUnit.NANOSECONDS);
                    return;
                } catch (ExecutionException e) {
                    return;
                } catch (InterruptedException | TimeoutException e) {
                    // The caller reports the first reason.
                }
            }
        }

        private synchronized boolean interrupt() {
            stopped = true;
            if (runner != null) {
                runner.interrupt();
            }
            return runner != null;
        }
    }
}
