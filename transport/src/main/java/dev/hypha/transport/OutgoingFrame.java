package dev.hypha.transport;

/// A frame to send. Often the same object also waits for the answer, so that a call needs no further object.
public interface OutgoingFrame {
    /// Writes the frame: calls [FrameWriter#begin], then writes the body. Writes nothing if the frame is no longer
    /// needed.
    ///
    /// Called at most once, in the order of sending, while no other frame of the connection is written. So it can
    /// change state of the connection without a lock. It must be fast and must not block.
    ///
    /// @param out the destination
    void writeTo(FrameWriter out);

    /// Called instead of [#writeTo] if the connection closed first: the peer has certainly not received the frame.
    /// Also called if [#writeTo] threw an exception; then nothing of the frame was sent.
    ///
    /// @param reason why
    void dropped(CloseReason reason);

    /// Whether the frame travels on the control lane: before all data, without waiting for credit. It is meant for
    /// small frames that must arrive even under load.
    ///
    /// @return false by default
    default boolean control() {
        return false;
    }

    /// The approximate memory in bytes that the frame occupies, in addition to the object itself, while it waits to
    /// be written. The limit of queued bytes counts this number.
    ///
    /// @return for example the size of its body, 0 by default
    default int queuedBytes() {
        return 0;
    }

    /// Whether the frame may stay in the queue until another one is sent, which saves a system call. Its sender must
    /// see to it that one follows.
    ///
    /// @return false by default
    default boolean mayWait() {
        return false;
    }
}
