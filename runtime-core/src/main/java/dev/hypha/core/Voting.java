package dev.hypha.core;

import dev.hypha.transport.Connection;
import dev.hypha.transport.Hello;
import dev.hypha.transport.IncomingFrame;

/// A callee's part in the votes on the detached calls of a broken connection. The [Witnesses] hold them.
interface Voting {
    /// Answers a node for which this one is a witness.
    void onRequest(Connection asking, IncomingFrame frame);

    /// Asks whether this node may run the calls of a caller that was declared dead. Blocks.
    boolean allowAdopting(Hello caller);

    /// Records that a node has dialled this one, and has repeated its requests for votes.
    void dialledBy(Connection connection);

    /// Records the end of such a connection.
    void leftBy(Connection connection);
}
