package dev.hypha.membership;

import dev.hypha.NodeId;
import java.util.ArrayList;
import java.util.List;

/// The suspicion against one node, with the time in which it can object (Lifeguard's LHA-Suspicion).
///
/// The time starts at `max`. Each independent confirmation shortens it, down to `min` when the required number is
/// reached.
final class Suspicion {
    private final long minMillis;
    private final long maxMillis;
    private final int confirmationsAsked;
    private final List<NodeId> claimers = new ArrayList<>(4);
    private long startMillis;
    private int calls;
    private long calledAtMillis;
    private boolean reconnected;

    Suspicion(NodeId claimer, long nowMillis, long minMillis, long maxMillis, int confirmationsAsked) {
        this.minMillis = minMillis;
        this.maxMillis = maxMillis;
        this.confirmationsAsked = confirmationsAsked;
        startMillis = nowMillis;
        claimers.add(claimer);
    }

    /// The node that claimed it first.
    NodeId claimer() {
        return claimers.getFirst();
    }

    /// Adds a confirmation.
    ///
    /// @return whether it counts: it comes from a new node, and more confirmations were required
    boolean confirm(NodeId claimer) {
        if (claimers.size() > confirmationsAsked || claimers.contains(claimer)) {
            return false;
        }
        claimers.add(claimer);
        return true;
    }

    /// When the node is declared dead unless it objects.
    long deadlineMillis() {
        if (confirmationsAsked == 0) {
            return startMillis + minMillis;
        }
        double share = Math.log(claimers.size()) / Math.log(confirmationsAsked + 1.0);
        return startMillis + Math.max(minMillis, maxMillis - Math.round((maxMillis - minMillis) * share));
    }

    /// How often the node was asked to object.
    int calls() {
        return calls;
    }

    /// When it was last asked.
    long calledAtMillis() {
        return calledAtMillis;
    }

    void called(long nowMillis) {
        calls++;
        calledAtMillis = nowMillis;
    }

    /// Lets this node ask the suspect again, because the earlier calls had no connection to take. This counts once,
    /// so that a process that can only connect is still declared dead.
    void reconnected() {
        if (!reconnected) {
            reconnected = true;
            calls = 0;
        }
    }

    /// Extends the time by a pause in which this node itself did not run, and lets this node ask the
    /// suspect again.
    void extend(long millis) {
        startMillis += millis;
        calls = 0;
    }
}
