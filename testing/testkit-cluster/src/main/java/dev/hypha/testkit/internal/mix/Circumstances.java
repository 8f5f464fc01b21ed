package dev.hypha.testkit.internal.mix;

import java.util.Arrays;
import java.util.List;
import java.util.Set;

/// What was done to the cluster while a mix ran. Each excuses only the outcomes that it can cause.
///
/// @param troubles what may have touched the calls that are judged
/// @param killed the nodes that were killed, whose events may be incomplete
/// @param warnings what the nodes have logged; only lines with `HYP-CALL-018` matter
public record Circumstances(Set<Trouble> troubles, Set<String> killed, List<String> warnings) {
    /// A reason for calls to fail or to run again.
    public enum Trouble {
        /// A connection broke, or a node was killed or declared dead.
        BROKEN_CONNECTION,
        /// A connection has carried nothing for longer than [Mix#GRACE].
        SILENCE,
        /// A worker joined, left or was suspected.
        CHANGED_WORKERS,
        /// A caller closed. That does not wait for the functions of calls that have timed out.
        CLOSED_CALLER,
        /// A node left before its calls had ended.
        CUT_OFF,
        /// For longer than the placement timeout, a caller may have had no worker.
        NO_WORKER,
        /// Queues or memory were so small that nodes may have refused calls.
        FULL_NODE,
        /// A worker had a `NoExecute` taint.
        TAINT,
        /// So many calls have thrown that a caller may avoid a worker.
        AVOIDED_NODE,
        /// A node was fenced.
        FENCE
    }

    /// Whether any of some troubles has happened.
    public boolean any(Trouble... some) {
        return Arrays.stream(some).anyMatch(troubles::contains);
    }
}
