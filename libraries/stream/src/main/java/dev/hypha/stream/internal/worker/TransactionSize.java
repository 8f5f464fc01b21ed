package dev.hypha.stream.internal.worker;

import java.time.Duration;
import java.util.Optional;

/// How many bytes of results one checkpoint should have, so that a sink with a timeout can publish them in one
/// transaction. It begins small, because a transaction that is too large cannot be divided later.
final class TransactionSize {
    /// For all workers, which may share a quota. As JSON, results can be many times as large as they are stored.
    private static final long FIRST_BYTES = 512 << 10;

    private static final long BYTES_MIN = 64 << 10;

    /// A checkpoint may get twice its size, and the sink may become slower.
    private static final int TIMEOUT_DIVISOR = 6;

    private final long bytesMax;
    private final long wantedMillis;

    /// Only the publisher's task changes it.
    private volatile long bytes;

    /// @param timeout empty if the sink has none
    TransactionSize(Optional<Duration> timeout, long bytesMax, int workers) {
        this.bytesMax = bytesMax;
        this.wantedMillis = timeout.map(Duration::toMillis).orElse(Long.MAX_VALUE) / TIMEOUT_DIVISOR;
        this.bytes = timeout.isPresent() ? Math.min(Math.max(BYTES_MIN, FIRST_BYTES / workers), bytesMax) : bytesMax;
    }

    long bytes() {
        return bytes;
    }

    /// A small transaction says little about speed, as most of its time is that of its commit.
    void published(long size, long millis) {
        if (size < bytes / 2) {
            return;
        }
        double fitting = (double) size * wantedMillis / Math.max(1, millis);
        bytes = Math.clamp((long) Math.min(fitting, 2.0 * bytes), Math.min(BYTES_MIN, bytesMax), bytesMax);
    }
}
