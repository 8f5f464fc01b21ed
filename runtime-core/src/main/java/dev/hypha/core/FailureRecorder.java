package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;

/// Learns of the calls of this node that have ended without a result: the [CallerFailures].
interface FailureRecorder {
    /// Called once for a call, before its outcome is published.
    ///
    /// @param last the node of its last attempt, or this one if it was on none
    void failed(JoinHandle<?> call, int attempt, NodeId last, Failure failure);
}
