package dev.hypha.transport.internal;

import dev.hypha.transport.CloseReason;
import dev.hypha.transport.Connection;
import dev.hypha.transport.OutgoingFrame;

/// What a node needs of a [Connection] beyond that public interface. Thread safe.
public interface ManagedConnection {
    /// The bytes of the data lane that wait at this end, and their limits.
    ///
    /// @param unconsumed those that have arrived, and still use credit
    /// @param window the credit of the peer when all are consumed
    /// @param queued those that wait to be written
    /// @param queuedMax from where on senders wait
    record Flow(long unconsumed, long window, long queued, long queuedMax) {}

    /// The connection itself, or for that of another transport the nearest that its public methods offer.
    static ManagedConnection of(Connection connection) {
        return connection instanceof ManagedConnection own ? own : new Foreign(connection);
    }

    /// Sends a frame, however much is queued.
    void sendWithoutWaiting(OutgoingFrame frame);

    /// Waits while too much is queued, unless all calls of the node depend on this thread.
    void awaitRoom();

    /// Lets the event loop end the connection, without waiting for the peer or for queued frames.
    void giveUp(CloseReason reason);

    /// An approximate reading.
    Flow flow();

    /// The connection of another transport.
    record Foreign(Connection connection) implements ManagedConnection {
        @Override
        public void sendWithoutWaiting(OutgoingFrame frame) {
            connection.send(frame);
        }

        @Override
        public void awaitRoom() {}

        @Override
        public void giveUp(CloseReason reason) {
            connection.close(reason);
        }

        @Override
        public Flow flow() {
            return new Flow(0, Integer.MAX_VALUE, 0, Integer.MAX_VALUE);
        }
    }
}
