package dev.hypha.bench.support;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;

/// Holds things back for a fixed time, and keeps their order. Any thread may add, and one takes.
public final class DelayLine<T> {
    private record Flying<T>(T thing, long arrivalNanos) {}

    private final BlockingQueue<Flying<T>> flying = new LinkedBlockingQueue<>();
    private final long delayNanos;

    /// Is empty at first.
    public DelayLine(Duration delay) {
        this.delayNanos = delay.toNanos();
    }

    /// Adds a thing whose delay begins at a value of [System#nanoTime].
    public void add(T thing, long leftNanos) {
        flying.add(new Flying<>(thing, leftNanos + delayNanos));
    }

    /// Waits until the next thing arrives.
    public T take() throws InterruptedException {
        Flying<T> next = flying.take();
        sleepUntil(next.arrivalNanos);
        return next.thing;
    }

    static void sleepUntil(long nanos) {
        while (System.nanoTime() - nanos < 0) {
            LockSupport.parkNanos(nanos - System.nanoTime());
        }
    }
}
