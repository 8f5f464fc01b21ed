package dev.hypha.transport.internal;

import java.util.concurrent.TimeUnit;

/// Measures how fast a socket takes bytes, from the times for which the writer waits for it. Changed by the event
/// loop; other threads get approximate readings.
final class SendRate {
    /// Shorter waits say nothing about the network: the reader may have paused.
    private static final long EVIDENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(300);
    private static final long MEMORY_NANOS = TimeUnit.SECONDS.toNanos(2);

    /// Control frames wait for the batch before them, so one should take about this long at most.
    private static final long BATCH_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long BATCH_BYTES_MIN = 32 << 10;
    private static final long BATCH_BYTES_MAX = 512 << 10;
    private static final long MEMORY_BYTES = 32 << 20;

    private long bytes;
    private long waitedNanos;
    private long waitingSinceNanos;
    private long lastWaitNanos;
    private volatile boolean waits;

    void wrote(long count) {
        bytes += count;
        while (waitedNanos > MEMORY_NANOS || bytes > MEMORY_BYTES) {
            bytes /= 2;
            waitedNanos /= 2;
        }
    }

    void beginsToWait(long now) {
        if (waitedNanos > 0 && now - lastWaitNanos >= MEMORY_NANOS) { // what it has shown then may be over
            waitedNanos = 0;
        }
        waitingSinceNanos = now;
        waits = true;
    }

    void endsToWait(long now) {
        waitedNanos += now - waitingSinceNanos;
        lastWaitNanos = now;
        waits = false;
    }

    boolean waits() {
        return waits;
    }

    /// The time that a byte takes; 0 unless the writer has recently waited for long enough to tell.
    double nanosPerByte(long now) {
        long nanos =
                waits ? waitedNanos + now - waitingSinceNanos : now - lastWaitNanos < MEMORY_NANOS ? waitedNanos : 0;
        return nanos < EVIDENCE_NANOS ? 0 : (double) nanos / Math.max(1, bytes);
    }

    /// How many bytes to pass to the link at a time.
    long batchBytes() {
        return waitedNanos < EVIDENCE_NANOS
                ? BATCH_BYTES_MAX
                : Math.clamp(bytes * BATCH_NANOS / waitedNanos, BATCH_BYTES_MIN, BATCH_BYTES_MAX);
    }
}
