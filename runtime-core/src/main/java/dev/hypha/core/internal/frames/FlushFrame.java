package dev.hypha.core.internal.frames;

import dev.hypha.transport.CloseReason;
import dev.hypha.transport.FrameWriter;
import dev.hypha.transport.OutgoingFrame;

/// Has no bytes. Sending it writes the frames that [wait for another one][OutgoingFrame#mayWait].
public record FlushFrame() implements OutgoingFrame {
    @Override
    public void writeTo(FrameWriter out) {}

    @Override
    public void dropped(CloseReason reason) {}

    /// So its sender never waits for room.
    @Override
    public boolean control() {
        return true;
    }
}
