package dev.hypha.transport.internal;

import dev.hypha.spi.internal.NodeThread;
import hypha.shaded.io.netty.util.concurrent.FastThreadLocalThread;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;

/// A thread of an event loop, which must never wait.
final class LoopThread extends FastThreadLocalThread implements NodeThread {
    private static final AtomicInteger COUNT = new AtomicInteger();

    private LoopThread(String kind, Runnable task) {
        super(null, task, kind + "-" + COUNT.incrementAndGet());
        setDaemon(true);
    }

    /// Creates these threads. They inherit nothing from the thread that starts them, because they also run
    /// functions that do not block.
    static ThreadFactory factory(String kind) {
        return task -> {
            CompletableFuture<Thread> made = new CompletableFuture<>();
            Thread.ofPlatform().inheritInheritableThreadLocals(false).start(() -> {
                try {
                    made.complete(new LoopThread(kind, task));
                } catch (Throwable e) {
                    made.completeExceptionally(e);
                }
            });
            return made.join();
        };
    }
}
