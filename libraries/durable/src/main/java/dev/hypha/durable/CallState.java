package dev.hypha.durable;

/// Where a durable call is in its life.
public enum CallState {
    /// Its time, or that of its next attempt, has not come.
    DELAYED,
    /// It is due, and waits for a worker or for its limit.
    QUEUED,
    /// A worker runs it.
    RUNNING,
    /// It has started, and waits for a sleep, a signal or another durable call.
    WAITING,
    /// It has a result.
    SUCCEEDED,
    /// It has failed for good. Unless it is a step, it is a dead letter: it stays until it is retried, cancelled or
    /// deleted.
    FAILED,
    /// It was cancelled.
    CANCELLED;

    /// Whether the call has an outcome.
    ///
    /// @return true for the last three states
    public boolean hasEnded() {
        return this == SUCCEEDED || this == FAILED || this == CANCELLED;
    }
}
