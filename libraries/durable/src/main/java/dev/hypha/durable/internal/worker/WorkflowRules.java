package dev.hypha.durable.internal.worker;

import java.time.Duration;

/// What a worker's configuration says about workflows.
///
/// @param strictSignals whether a signal that looks misspelt blocks its call
/// @param cancelDelay how long a cancel waits for a run after `continueAsNew` to store its compensations again
/// @param keepsOptions false if `continueAsNew` keeps only the retries
public record WorkflowRules(boolean strictSignals, Replays replays, Duration cancelDelay, boolean keepsOptions) {
    /// What happens to a replay that would lose or double work.
    public enum Replays {
        /// It gets a warning.
        LENIENT,
        /// It is blocked if its code has changed, and otherwise gets a warning.
        BY_CODE,
        /// It is blocked, and so is one whose difference may be harmless.
        STRICT
    }

    boolean strictReplay() {
        return replays == Replays.STRICT;
    }
}
