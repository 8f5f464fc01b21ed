package dev.hypha.transport;

import java.time.Duration;

/// Receives the frames of one connection. All methods are called by its event loop, one at a time, and must not
/// block.
public interface FrameHandler {
    /// Called when a complete frame has arrived.
    ///
    /// @param frame the frame; the object is reused for the next one
    /// @throws dev.hypha.spi.WireException if it cannot be read: the connection then closes with a protocol
    ///     error
    void onFrame(IncomingFrame frame);

    /// Decides whether to receive a frame that arrives in chunks. Called at its first chunk, before the frame takes
    /// any memory. Unless the connection closes first, [#onFrame] or [#onSkipped] follows.
    ///
    /// @param type a constant of [FrameType]
    /// @param id the call or channel it belongs to
    /// @param size as [IncomingFrame#size]
    /// @return false to discard its body
    default boolean acceptsLarge(byte type, long id, long size) {
        return true;
    }

    /// Called at the last chunk of a frame that [#acceptsLarge] has declined.
    ///
    /// @param id the call or channel it belongs to
    /// @param size its credit, which the handler returns with [Connection#consumed]
    default void onSkipped(long id, long size) {}

    /// Called when all frames that had arrived were delivered. The frames that were sent in the meantime are
    /// flushed next.
    default void onReadComplete() {}

    /// Called when the connection should be replaced by a new one, because it is old or the keys of one side have
    /// changed. It continues to work. The side that dialled opens another one, and closes this one when the calls
    /// and channels on it have ended. Called at most once, on the side that dialled.
    default void onRenewalDue() {}

    /// Called when a connection with a [grace][Factory#reconnectGrace] has lost its socket. Frames wait until
    /// [#onResumed] or [#onClosed] follows.
    ///
    /// @param reason what has happened to the socket
    default void onInterrupted(CloseReason reason) {}

    /// Called when the connection goes on over a new socket. No frame is lost or repeated.
    default void onResumed() {}

    /// Called once, as the last method, when the connection is closed. Before that, [OutgoingFrame#dropped] was
    /// called for every frame that was not written.
    ///
    /// @param reason why
    void onClosed(CloseReason reason);

    /// Creates a handler for each new connection, after its handshake.
    interface Factory {
        /// Creates the handler of a connection.
        ///
        /// @param connection the connection
        /// @return its handler
        FrameHandler create(Connection connection);

        /// Called when the dialled endpoint has accepted the network connection, before the handshake. Called
        /// by the thread that dials, and not by every transport.
        default void reached() {}

        /// How long a connection may wait for a new socket. The smaller value of both sides holds.
        ///
        /// @return zero if it ends with its socket
        default Duration reconnectGrace() {
            return Duration.ZERO;
        }
    }
}
