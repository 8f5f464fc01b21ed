package dev.hypha.stream.internal.plan;

import java.time.Duration;

/// How long a pause between uploads to a bucket is taken to be, before event time follows the clock. A job keeps the
/// one with which it has begun, so the names are stored.
public enum UploadPause {
    /// A bucket falls silent as a folder does. The fourth release had this rule.
    NONE(Duration.ZERO),

    /// Producers collect events for up to a day before they upload them.
    DAY(Duration.ofHours(25));

    private final long millis;

    UploadPause(Duration length) {
        this.millis = length.toMillis();
    }

    public long millis() {
        return millis;
    }
}
