package dev.hypha.transport.internal;

/// A link that can break while both processes live, and so can take the place of another one.
interface SocketLink extends Link {
    /// Moves to the event loop of another link, and reports to another reader from then on. Called on the present
    /// loop, while the peer waits for an answer.
    ///
    /// @param whenMoved runs on the other loop, and may find this link closed
    void handOver(SocketLink home, LinkReader reader, Runnable whenMoved);
}
