package dev.hypha.stream.kafka;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/// Decides whether the brokers have answered so recently that a lack of records means silence. Times are those of
/// [System#nanoTime]. Thread safe.
final class BrokerLiveness {
    private static final long FRESH_MILLIS_MIN = 500;
    private static final long FRESH_MILLIS_MAX = 2000;
    private static final long GRACE_MILLIS_MAX = 30_000;
    private static final long OUTAGE_NANOS = Duration.ofSeconds(3).toNanos();

    private final long freshNanos;
    private final long graceNanosMax;
    private long askedAt;
    private long graceEnd;

    BrokerLiveness(Duration silence, long now) {
        freshNanos =
                TimeUnit.MILLISECONDS.toNanos(Math.clamp(silence.toMillis() / 2, FRESH_MILLIS_MIN, FRESH_MILLIS_MAX));
        graceNanosMax = TimeUnit.MILLISECONDS.toNanos(Math.min(silence.toMillis(), GRACE_MILLIS_MAX));
        askedAt = now - freshNanos;
        graceEnd = now;
    }

    /// The time between two questions.
    Duration pause() {
        return Duration.ofNanos(freshNanos / 4);
    }

    /// Notes the answer to a question that was sent at `asked`.
    synchronized void answered(long asked, long now) {
        if (now - askedAt - freshNanos > OUTAGE_NANOS) {
            graceEnd = now + graceNanosMax;
        }
        askedAt = asked;
    }

    synchronized boolean isFresh(long now) {
        return now - askedAt < freshNanos;
    }

    /// Whether an outage has just ended, so that producers may still have records from that time.
    synchronized boolean isRecovering(long now) {
        return now - graceEnd < 0;
    }
}
