package dev.hypha.transport;

/// One open connection to another node, after the handshake.
///
/// Frames of one lane arrive in the order in which they were sent, each once, until the connection closes; a closed
/// connection never opens again. All methods may be called from any thread.
public interface Connection {
    /// The data of the peer from the handshake.
    ///
    /// @return the peer
    PeerInfo peer();

    /// Sends a frame.
    ///
    /// The frame is written later, in the order of the calls, by the thread that then has the right to write. It is
    /// encoded directly into the outgoing buffer. Frames that the connection's own event loop sends while it
    /// delivers incoming ones are flushed together after it has delivered all of them. If too many bytes are
    /// queued, this method waits for room, unless it is called on an event loop or by a timer of the node, or the
    /// frame is on the control lane.
    ///
    /// @param frame the frame; if the connection closes before it is written, [OutgoingFrame#dropped] is called
    void send(OutgoingFrame frame);

    /// Allows the peer to send more bytes on the data lane. Called when the frames that used this credit have been
    /// consumed.
    ///
    /// @param bytes the number of bytes, from [IncomingFrame#size]
    void consumed(long bytes);

    /// Creates a buffer for a body that must be encoded before it is sent: by the caller's thread, before its
    /// values can change.
    ///
    /// @return an empty body, which the caller closes
    OutgoingBody newBody();

    /// Closes the connection after all frames that were sent so far are written, and sends the peer the reason.
    ///
    /// @param reason why
    void close(CloseReason reason);

    /// Whether the calling thread is the one that reads from this connection.
    ///
    /// @return true on its event loop
    boolean inEventLoop();
}
