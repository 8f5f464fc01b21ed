package dev.hypha.core;

import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;

/// Runs operators' requests on platform threads, so that they are answered when no carrier of virtual threads is free.
/// Each gets a new thread, because the interrupt of a cancelled request must not reach the next one.
final class OperationThreads {
    /// Further requests get virtual threads.
    private static final int THREADS_MAX = 32;

    private static final ThreadFactory THREADS = Thread.ofPlatform()
            .daemon()
            .name("hypha-operation")
            .inheritInheritableThreadLocals(false)
            .factory();

    private final Semaphore free = new Semaphore(THREADS_MAX);

    void start(Execution request) {
        if (!free.tryAcquire()) {
            request.start();
            return;
        }
        try {
            THREADS.newThread(() -> run(request)).start();
        } catch (OutOfMemoryError e) {
            free.release();
            request.start();
        }
    }

    private void run(Execution request) {
        try {
            request.run();
        } finally {
            free.release();
        }
    }
}
