package dev.hypha.rollout;

/// Where a failed task begins again.
public enum Retry {
    /// With the first step of the stage that failed.
    FROM_CHECKPOINT,
    /// With the first stage.
    AFRESH
}
