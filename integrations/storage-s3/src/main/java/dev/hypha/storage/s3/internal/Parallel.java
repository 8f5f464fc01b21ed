package dev.hypha.storage.s3.internal;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Collection;
import java.util.Iterator;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;

/// Sends some requests at a time, because each waits for tens of milliseconds.
final class Parallel {
    static final int REQUESTS_MAX = 16;

    private Parallel() {}

    interface Request<T> {
        void send(T subject) throws IOException;
    }

    /// Returns when no request runs any more. After a failure it begins no further ones.
    static <T> void forEach(Collection<T> subjects, Request<T> request) throws IOException {
        Semaphore free = new Semaphore(REQUESTS_MAX);
        Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Iterator<T> rest = subjects.iterator(); rest.hasNext() && failures.isEmpty(); ) {
                T each = rest.next();
                try {
                    free.acquire();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    throw new InterruptedIOException("interrupted while waiting for the store");
                }
                threads.execute(() -> {
                    try {
                        request.send(each);
                    } catch (Throwable e) {
                        failures.add(e);
                    } finally {
                        free.release();
                    }
                });
            }
        }
        switch (failures.peek()) {
            case null -> {}
            case IOException e -> throw e;
            case Error e -> throw e;
            case Throwable e -> throw new IllegalStateException(e);
        }
    }
}
