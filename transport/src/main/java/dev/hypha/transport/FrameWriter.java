package dev.hypha.transport;

import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireWriter;
import java.nio.ByteBuffer;

/// Writes one frame after the other into the outgoing buffer.
public abstract class FrameWriter extends WireWriter {
    /// Creates a writer for a buffer.
    ///
    /// @param values encodes values of other types than the plain ones
    /// @param buffer the destination
    protected FrameWriter(ValueCodec values, ByteBuffer buffer) {
        super(values, buffer);
    }

    /// Starts the frame. Everything that is written from here on is its body. The frame ends at the end of
    /// [OutgoingFrame#writeTo].
    ///
    /// @param type a constant of [FrameType]
    /// @param flags eight bits whose meaning depends on the type; the highest one is reserved for the transport
    /// @param id the call or channel it belongs to, 0 for none
    public abstract void begin(byte type, int flags, long id);

    /// Appends a body that was encoded before, by reference if it is large. Nothing can be written after it. The
    /// body's owner may close it immediately afterwards, because the writer keeps its own reference to the bytes.
    ///
    /// @param body the body
    public abstract void append(OutgoingBody body);

    /// Runs an action when the frame no longer waits in this writer: at its last chunk, or when it is discarded.
    /// A frame has at most one.
    ///
    /// @param action must neither block nor throw
    public void whenSent(Runnable action) {
        action.run();
    }
}
