package dev.hypha.jobs.internal;

import dev.hypha.TaskContext;
import dev.hypha.spi.TaskBinding;
import dev.hypha.spi.internal.DelegatingCall;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/// Runs the work of a call on a platform thread.
///
/// The workers of a job compute for as long as it runs, and must all run at once. The operating system shares its
/// processors among all platform threads, whatever they do. The node counts the thread towards its processors.
public final class OwnThread {
    private OwnThread() {}

    /// Runs work as part of the call on the current thread, and waits for it.
    ///
    /// @param name the name of the thread
    /// @param task the call
    /// @param work the work; it is interrupted when the current thread is, and then awaited
    /// @throws InterruptedException if the work throws it
    public static <T> T call(String name, TaskContext task, Callable<T> work) throws InterruptedException {
        @Nullable Map<String, String> logged = MDC.getCopyOfContextMap();
        FutureTask<T> done = new FutureTask<>(() -> {
            if (logged != null) {
                MDC.setContextMap(logged);
            }
            return ScopedValue.where(TaskBinding.CURRENT, task).call(work::call);
        });
        Thread thread = Thread.ofPlatform()
                .daemon()
                .name(name)
                .inheritInheritableThreadLocals(false)
                .unstarted(done);
        thread.setContextClassLoader(Thread.currentThread().getContextClassLoader());
        thread.start();
        Runnable endDelegation = DelegatingCall.delegate(task, () -> Optional.of(thread));
        try {
            thread.join();
        } catch (InterruptedException e) {
            Threads.end(List.of(thread));
        } finally {
            endDelegation.run();
        }
        try {
            return done.get();
        } catch (ExecutionException e) {
            throw rethrown(e.getCause());
        }
    }

    private static InterruptedException rethrown(@Nullable Throwable thrown) {
        return switch (thrown) {
            case InterruptedException e -> e;
            case RuntimeException e -> throw e;
            case Error e -> throw e;
            case null, default -> throw new IllegalStateException("the work failed", thrown);
        };
    }
}
