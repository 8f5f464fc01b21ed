package dev.hypha.stream.internal.worker;

import dev.hypha.spi.internal.Thresholds;
import java.util.concurrent.atomic.AtomicLong;

/// Notices when state fills the heap while event time stands still. All workers of a JVM share its heap, so their
/// states count together. Each worker has its own instance.
final class StateGrowth implements AutoCloseable {
    /// Growth is notable at this part of the heap that the state had left free.
    private static final int PARTS = Thresholds.of(8, 100_000);

    private static final AtomicLong ALL_BYTES = new AtomicLong();

    private long ownBytes;
    private long eventTime = Long.MIN_VALUE;

    /// The least total since event time has moved, or since the last notice.
    private long base = Long.MAX_VALUE;

    /// Takes the state at the end of a round, and returns true each time that it has grown notably.
    boolean update(long heapBytes, long time) {
        long total = ALL_BYTES.addAndGet(heapBytes - ownBytes);
        ownBytes = heapBytes;
        base = time > eventTime ? total : Math.min(base, total);
        eventTime = time;
        boolean isNotable = total - base > (Runtime.getRuntime().maxMemory() - base) / PARTS;
        base = isNotable ? total : base;
        return isNotable;
    }

    @Override
    public void close() {
        ALL_BYTES.addAndGet(-ownBytes);
        ownBytes = 0;
    }
}
