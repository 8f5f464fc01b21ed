package dev.hypha.durable.internal.worker;

import java.time.Duration;

/// Slows down the claims from one queue while the node reports room for its calls, but then does not start them. Each
/// such round costs two writes, and wakes all workers. Times are those of `System.nanoTime()`.
final class ClaimPause {
    private static final long FIRST_NANOS = Duration.ofMillis(2).toNanos();

    private long nanos;
    private long since;

    /// Records that a call was not started. The calls of one claim count once.
    void notStarted(long now) {
        if (!lasts(now)) {
            nanos = Math.clamp(2 * nanos, FIRST_NANOS, Worker.POLL_NANOS);
            since = now;
        }
    }

    void end() {
        nanos = 0;
    }

    boolean lasts(long now) {
        return nanos > 0 && now - since < nanos;
    }
}
