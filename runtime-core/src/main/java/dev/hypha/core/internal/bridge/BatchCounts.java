package dev.hypha.core.internal.bridge;

/// How the inputs of one or more batches have ended.
///
/// @param succeeded in this run, so without the remembered ones
/// @param failed including the cancelled ones, as in a progress line
/// @param repeatedAttempts attempts after which their call was tried again
public record BatchCounts(long succeeded, long remembered, long failed, long cancelled, long repeatedAttempts) {
    static final BatchCounts NONE = new BatchCounts(0, 0, 0, 0, 0);

    /// All that have ended.
    public long done() {
        return succeeded + remembered + failed;
    }

    BatchCounts plus(BatchCounts other) {
        return new BatchCounts(
                succeeded + other.succeeded,
                remembered + other.remembered,
                failed + other.failed,
                cancelled + other.cancelled,
                repeatedAttempts + other.repeatedAttempts);
    }
}
