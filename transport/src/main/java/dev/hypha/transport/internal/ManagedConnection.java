package dev.hypha.transport.internal;

import dev.hypha.transport.CloseReason;
import dev.hypha.transport.Connection;
import dev.hypha.transport.OutgoingFrame;
import java.time.Duration;
import java.util.function.Predicate;

/// What a node needs of a [Connection] beyond that public interface. Thread safe.
public interface ManagedConnection {
    /// The bytes of the data lane that wait at this end, and their limits.
    ///
    /// @param unconsumed those that have arrived, and still use credit
    /// @param window the credit of the peer when all are consumed
    /// @param queued those that wait to be written
    /// @param queuedMax from where on senders wait
    record Flow(long unconsumed, long window, long queued, long queuedMax) {}

    /// What a connection has done so far.
    ///
    /// @param roundTripNanos of its last ping, with the wait behind other bytes; 0 before the first
    record Counts(long roundTripNanos, long bytesSent, long bytesReceived, long resumptions, boolean isInterrupted) {}

    /// A frame of the data lane that another connection could carry as well, until it is written. If it is large,
    /// smaller ones may pass it.
    interface Movable extends OutgoingFrame {
        /// Its likely size, also if it is encoded only when it is written. Asked by the thread that writes.
        int expectedBytes();
    }

    /// The controls of a connection, or for that of another transport the nearest that its public methods offer.
    static ManagedConnection of(Connection connection) {
        return switch (connection) {
            case FrameConnection own -> own.controls();
            case ManagedConnection wrapper -> wrapper;
            default -> new Foreign(connection);
        };
    }

    /// Sends a frame, however much is queued.
    void sendWithoutWaiting(OutgoingFrame frame);

    /// Waits while too much is queued, unless all calls of the node depend on this thread.
    void awaitRoom();

    /// Lets the event loop end the connection, without waiting for the peer or for queued frames.
    void giveUp(CloseReason reason);

    /// An approximate reading.
    Flow flow();

    /// An approximate reading.
    default Counts counts() {
        return new Counts(0, 0, 0, 0, false);
    }

    /// The grace that both sides have agreed on.
    default Duration grace() {
        return Duration.ZERO;
    }

    /// Lets a connection with a grace drop its socket, and wait for another.
    ///
    /// @return false if it has no grace, and nothing was done
    default boolean interrupt(CloseReason reason) {
        return false;
    }

    /// For how long the frame that is being delivered has waited because of a break. Only for the event loop.
    default long delayNanos() {
        return 0;
    }

    /// Whether the peer has answered a ping that was sent after a time. If not, it gets one now, unless it has one.
    default boolean wasHeardSince(long nanos) {
        return true;
    }

    /// Whether the peer has recently sent or acknowledged many bytes.
    default boolean hasMovedBulkWithin(Duration time) {
        return false;
    }

    /// How many bytes the network sends within a time, less those that wait. Any number, unless it is slow.
    default long spareBytes(Duration time) {
        return Long.MAX_VALUE;
    }

    /// Offers the unwritten frames to a taker, on the event loop, and forgets those that it takes. Nothing happens if
    /// another thread is writing.
    ///
    /// @param kept the first frames are not offered, as far as the network sends them within this time
    default void withdraw(Duration kept, Predicate<Movable> taker) {}

    /// Runs a task between two reads, unless the transport has ended. Only a connection with a grace must have this.
    default void onLoop(Runnable task) {
        throw new UnsupportedOperationException("this transport has no event loop");
    }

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
