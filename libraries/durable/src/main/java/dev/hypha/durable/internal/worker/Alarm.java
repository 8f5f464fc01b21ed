package dev.hypha.durable.internal.worker;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// Wakes one thread. A ring is not lost if that thread is busy.
final class Alarm {
    private final AtomicBoolean rung = new AtomicBoolean();
    private volatile @Nullable Thread waiter;

    void ring() {
        if (!rung.getAndSet(true)) {
            LockSupport.unpark(waiter);
        }
    }

    /// Waits for a ring, at most for some time.
    void await(long nanos) {
        waiter = Thread.currentThread();
        long until = System.nanoTime() + nanos;
        while (!rung.getAndSet(false)) {
            long left = until - System.nanoTime();
            if (left <= 0) {
                return;
            }
            LockSupport.parkNanos(this, left);
        }
    }
}
