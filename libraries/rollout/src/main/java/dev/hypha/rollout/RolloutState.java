package dev.hypha.rollout;

import java.util.Locale;

/// The state of a task or a stage. A plan has the first of these states that one of its tasks has; tasks that wait
/// for a wave that has stopped do not count.
public enum RolloutState {
    /// Its changes are being taken back.
    ROLLING_BACK,
    /// It runs.
    RUNNING,
    /// Its rollback waits for its turn.
    ROLLBACK_QUEUED,
    /// It waits for its turn.
    QUEUED,
    /// Its rollback has stopped half way. Another rollback continues it.
    ROLLBACK_FAILED,
    /// A step or a health check has failed. It waits for a retry, a rollback or a cancellation.
    FAILED,
    /// It waits to be resumed. If it had started, it keeps its locks and its slot.
    PAUSED,
    /// Its changes were taken back.
    ROLLED_BACK,
    /// It was given up. Its changes stay until a rollback.
    CANCELLED,
    /// It has succeeded.
    COMPLETED;

    /// Whether it continues without an order.
    ///
    /// @return true while it runs or is queued, in either direction
    public boolean isActive() {
        return compareTo(QUEUED) <= 0;
    }

    /// The name for people.
    ///
    /// @return such as `rolled back`
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
