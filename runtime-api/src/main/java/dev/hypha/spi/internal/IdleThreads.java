package dev.hypha.spi.internal;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// Threads that exist only while they have work.
public final class IdleThreads {
    private static final long IDLE_SECONDS = 5;

    private IdleThreads() {}

    /// Runs tasks in their order on one platform thread, which functions that compute cannot keep waiting. It needs no
    /// shutdown, and drops its tasks after one.
    public static ScheduledExecutorService serial(String name) {
        return pool(name, 1);
    }

    /// The same for tasks that run side by side.
    public static ScheduledExecutorService pool(String name, int threads) {
        ErrorGuard guard = new ErrorGuard("the thread " + name);
        ScheduledThreadPoolExecutor executor =
                new ScheduledThreadPoolExecutor(
                        threads, work -> newThread(name, work), new ThreadPoolExecutor.DiscardPolicy()) {
                    @Override
                    public void execute(Runnable task) {
                        super.execute(() -> {
                            try {
                                task.run();
                            } catch (RuntimeException | Error e) { // else only a future would have it
                                guard.failed(e);
                            }
                        });
                    }
                };
        executor.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
        executor.allowCoreThreadTimeOut(true);
        return executor;
    }

    private static Thread newThread(String name, Runnable work) {
        Thread thread = Thread.ofPlatform()
                .daemon()
                .name(name)
                .inheritInheritableThreadLocals(false)
                .unstarted(work);
        thread.setContextClassLoader(IdleThreads.class.getClassLoader()); // not that of a unit, which it would keep
        return thread;
    }
}
