package dev.hypha.core;

import dev.hypha.ThrowableData;
import dev.hypha.core.internal.support.Once;
import dev.hypha.spi.internal.NodeLog;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;

/// Runs the actions that a function has registered with `Cancellation.onRequest`.
///
/// They are the program's code: they may throw, and often block, as `Statement.cancel` does. So they do not run on the
/// thread that cancels, which may be an event loop. Nor on a virtual thread, which would wait behind the very functions
/// that it is to stop.
final class CancelListeners {
    private static final Logger LOG = NodeLog.of(CancelListeners.class);
    /// After this time the call is stopped, whether its listeners have returned or not.
    private static final long PATIENCE_MILLIS = 1_000;

    private static final int THREADS_MAX = 64;
    private static final ThreadPoolExecutor THREADS = new ThreadPoolExecutor(
            THREADS_MAX, THREADS_MAX, 5, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), ListenerThread::new);

    static {
        THREADS.allowCoreThreadTimeOut(true);
    }

    private static final class ListenerThread extends Thread {
        ListenerThread(Runnable work) {
            super(null, work, "hypha-cancel-listeners", 0, false);
            setDaemon(true);
        }
    }

    private CancelListeners() {}

    static boolean isCurrent() {
        return Thread.currentThread() instanceof ListenerThread;
    }

    /// Runs the listeners of a call in their order.
    ///
    /// @param afterwards runs once, when they have returned or taken too long
    static void run(Execution call, List<Runnable> listeners, Runnable afterwards) {
        Runnable once = new Once(afterwards);
        // Not by the node's timers: they are closed when a node is killed, and its calls are cancelled after that.
        CompletableFuture.delayedExecutor(PATIENCE_MILLIS, TimeUnit.MILLISECONDS, Runnable::run)
                .execute(once);
        THREADS.execute(() -> {
            Thread.currentThread().setContextClassLoader(call.unit.classes());
            try {
                listeners.forEach(each -> run(call, each));
            } finally {
                once.run();
            }
        });
    }

    private static void run(Execution call, Runnable listener) {
        try {
            listener.run();
        } catch (Throwable e) {
            LOG.warn(
                    "an action of {} {} for its cancellation has failed; the call is stopped all the same: {}",
                    call.function().name(),
                    call.id(),
                    ThrowableData.of(e).stackTrace().stripTrailing());
        }
    }
}
