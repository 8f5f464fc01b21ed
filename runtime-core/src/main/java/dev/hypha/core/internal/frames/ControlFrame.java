package dev.hypha.core.internal.frames;

import dev.hypha.transport.CloseReason;
import dev.hypha.transport.FrameWriter;
import dev.hypha.transport.OutgoingFrame;

/// A small frame of the control lane, which has only a type, flags and an id.
///
/// @param type a constant of [dev.hypha.transport.FrameType]
/// @param flags its flags
/// @param id the call or channel
/// @param mayWait whether it waits for a [FlushFrame], or any other frame
public record ControlFrame(byte type, int flags, long id, boolean mayWait) implements OutgoingFrame {
    public ControlFrame(byte type, int flags, long id) {
        this(type, flags, id, false);
    }

    @Override
    public void writeTo(FrameWriter out) {
        out.begin(type, flags, id);
    }

    @Override
    public void dropped(CloseReason reason) {
        // the end of the connection already informs the other side
    }

    @Override
    public boolean control() {
        return true;
    }
}
