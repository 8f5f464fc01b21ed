package dev.hypha.testkit.internal;

import java.util.concurrent.atomic.AtomicInteger;

/// Keeps all carriers of virtual threads busy until it is closed, also those that are added meanwhile. It uses all
/// processors, so close it soon.
public final class BusyCarriers implements AutoCloseable {
    private static final int THREADS = 2_000;

    private final AtomicInteger started = new AtomicInteger();
    private volatile boolean closed;

    private BusyCarriers() {}

    /// Returns when the carriers are busy.
    public static BusyCarriers start() {
        BusyCarriers busy = new BusyCarriers();
        for (int i = 0; i < THREADS; i++) {
            Thread.startVirtualThread(busy::spin);
        }
        Await.until(() -> busy.started.get() >= Runtime.getRuntime().availableProcessors());
        return busy;
    }

    private void spin() {
        started.incrementAndGet();
        while (!closed) {
            Thread.onSpinWait();
        }
    }

    @Override
    public void close() {
        closed = true;
    }
}
