package dev.hypha.membership;

import dev.hypha.ClusterNode;

/// A node's own readiness, as it reports it to others. The order of the constants is part of the wire format.
public enum Standing {
    /// It has started, and does not know the other members yet.
    JOINING(ClusterNode.State.JOINING),
    /// It takes part and accepts calls.
    ACTIVE(ClusterNode.State.ACTIVE),
    /// It finishes its calls and accepts no new ones.
    DRAINING(ClusterNode.State.DRAINING),
    /// Its side of a divided cluster has no quorum.
    FENCED(ClusterNode.State.FENCED);

    private final ClusterNode.State state;

    Standing(ClusterNode.State state) {
        this.state = state;
    }

    /// The state in which a view shows a node of this standing, if nobody suspects it.
    ///
    /// @return the state
    public ClusterNode.State state() {
        return state;
    }
}
