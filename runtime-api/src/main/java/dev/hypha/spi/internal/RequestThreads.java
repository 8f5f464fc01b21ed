package dev.hypha.spi.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Runs the requests of an HTTP server on platform threads, so that it answers while functions that compute hold all
/// carriers of virtual threads. Thread-safe.
///
/// The JDK's server reads a request on the thread that answers it, so slow clients could take all threads. When none is
/// free, a request that has waited a second for its client is interrupted, which closes its connection. If there is no
/// such request, the new one gets a virtual thread. So no request ever waits for another one.
public final class RequestThreads implements Executor, AutoCloseable {
    private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final ScopedValue<Request> CURRENT = ScopedValue.newInstance();

    private final int threadsMax;
    private final ExecutorService platform;
    private final ExecutorService virtual = Executors.newVirtualThreadPerTaskExecutor();
    private final List<Request> requests = new ArrayList<>();

    /// A time in which a request does not wait for its client.
    public interface Work extends AutoCloseable {
        @Override
        void close();
    }

    /// Starts no thread before the first request.
    ///
    /// @param name that of the threads
    /// @param threadsMax the most requests that have a platform thread
    public RequestThreads(String name, int threadsMax) {
        this.threadsMax = threadsMax;
        this.platform = Executors.newCachedThreadPool(Thread.ofPlatform()
                .daemon()
                .name(name)
                .inheritInheritableThreadLocals(false)
                .factory());
    }

    /// Keeps the request of this thread from being taken for that of a slow client.
    ///
    /// @return ends that
    public static Work working() {
        if (!CURRENT.isBound()) {
            return () -> {};
        }
        Request request = CURRENT.get();
        request.stopWaiting();
        return request::waitForClient;
    }

    @Override
    public void execute(Runnable exchange) {
        Request request = new Request();
        if (!admit(request)) {
            virtual.execute(exchange);
            return;
        }
        try {
            platform.execute(() -> run(request, exchange));
        } catch (OutOfMemoryError e) { // the system gives no further thread
            remove(request);
            virtual.execute(exchange);
        }
    }

    private synchronized boolean admit(Request request) {
        for (int i = 0; i < requests.size() && requests.size() == threadsMax; i++) {
            if (requests.get(i).interruptIfSlow()) {
                requests.set(i, request);
                return true;
            }
        }
        return requests.size() < threadsMax && requests.add(request);
    }

    private void run(Request request, Runnable exchange) {
        try {
            request.waitForClient();
            ScopedValue.where(CURRENT, request).run(exchange);
        } finally {
            remove(request);
        }
    }

    private synchronized void remove(Request request) {
        requests.remove(request);
    }

    /// Interrupts all requests, and does not wait for them.
    @Override
    public void close() {
        platform.shutdownNow();
        virtual.shutdownNow();
    }

    private static final class Request {
        private @Nullable Thread waiting;
        private long sinceNanos;

        synchronized void waitForClient() {
            waiting = Thread.currentThread();
            sinceNanos = System.nanoTime();
        }

        synchronized void stopWaiting() {
            waiting = null;
        }

        synchronized boolean interruptIfSlow() {
            if (waiting == null || System.nanoTime() - sinceNanos < SLOW_NANOS) {
                return false;
            }
            waiting.interrupt();
            return true;
        }
    }
}
