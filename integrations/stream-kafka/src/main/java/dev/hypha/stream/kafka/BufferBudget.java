package dev.hypha.stream.kafka;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/// The bytes of records that the partitions of one reader may buffer together. Thread safe.
final class BufferBudget implements AutoCloseable {
    /// All readers of a process share this part of its heap. Events and Kafka's client take more than the records.
    private static final int HEAP_DIVISOR = 8;

    private static final AtomicInteger READERS = new AtomicInteger();

    private final long ofProcess;
    private final AtomicLong used = new AtomicLong();
    private final AtomicLong batchesTaken = new AtomicLong();
    private volatile int partitions = 1;

    BufferBudget() {
        this(Runtime.getRuntime().maxMemory() / HEAP_DIVISOR);
    }

    BufferBudget(long ofProcess) {
        this.ofProcess = ofProcess;
        READERS.incrementAndGet();
    }

    void divideAmong(int count) {
        partitions = Math.max(1, count);
    }

    long limit() {
        return ofProcess / Math.max(1, READERS.get());
    }

    /// What one partition may still get when the budget is spent.
    long share() {
        return limit() / partitions;
    }

    boolean isSpent() {
        return used.get() >= limit();
    }

    void add(long bytes) {
        used.addAndGet(bytes);
    }

    /// Notes that the worker has taken a batch.
    void take(long bytes) {
        used.addAndGet(-bytes);
        batchesTaken.incrementAndGet();
    }

    long batchesTaken() {
        return batchesTaken.get();
    }

    @Override
    public void close() {
        READERS.decrementAndGet();
    }
}
