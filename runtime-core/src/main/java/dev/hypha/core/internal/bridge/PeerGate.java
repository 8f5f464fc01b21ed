package dev.hypha.core.internal.bridge;

/// Stands between a node and the other nodes, for one that is not connected to them all the time. Thread safe.
public interface PeerGate {
    /// Called before the node spawns a call, opens a channel or lists the nodes. It may wait until the node has the
    /// connections for that, except on a `NodeThread`.
    ///
    /// @param needsAll whether what follows depends on all workers being known, as the node of a key does
    void pass(boolean needsAll);
}
