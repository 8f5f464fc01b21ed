package dev.hypha.transport.internal;

import dev.hypha.transport.CloseReason;
import dev.hypha.transport.FrameWriter;
import dev.hypha.transport.OutgoingFrame;
import java.util.function.Consumer;

/// A frame that the transport itself sends on the control lane. If it is dropped, nothing needs to be done.
///
/// @param body writes the frame
record ControlLaneFrame(Consumer<FrameWriter> body) implements OutgoingFrame {
    /// Creates a frame without a body.
    static ControlLaneFrame signal(byte type, long id) {
        return new ControlLaneFrame(new Signal(type, id));
    }

    /// No lambda: the first ping may meet a full heap, and a lambda that fails to link stays unusable.
    private record Signal(byte type, long id) implements Consumer<FrameWriter> {
        @Override
        public void accept(FrameWriter out) {
            out.begin(type, 0, id);
        }
    }

    @Override
    public void writeTo(FrameWriter out) {
        body.accept(out);
    }

    @Override
    public void dropped(CloseReason reason) {}

    @Override
    public boolean control() {
        return true;
    }
}
