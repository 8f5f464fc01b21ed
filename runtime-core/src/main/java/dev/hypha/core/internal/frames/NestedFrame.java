package dev.hypha.core.internal.frames;

import dev.hypha.transport.CloseReason;
import dev.hypha.transport.FrameType;
import dev.hypha.transport.FrameWriter;
import dev.hypha.transport.IncomingFrame;
import dev.hypha.transport.OutgoingFrame;

/// The NESTED frame of `docs/protocol.md`. It is on the data lane, so that it keeps its order with the OUTCOME.
///
/// @param callId the call
/// @param remain true if its nested calls outlast its outcome, false when they have ended
public record NestedFrame(long callId, boolean remain) implements OutgoingFrame {
    private static final int REMAIN = 1;

    public static NestedFrame read(IncomingFrame frame) {
        return new NestedFrame(frame.id(), (frame.flags() & REMAIN) != 0);
    }

    @Override
    public void writeTo(FrameWriter out) {
        out.begin(FrameType.NESTED, remain ? REMAIN : 0, callId);
    }

    @Override
    public void dropped(CloseReason reason) {
        // the caller waits for nothing behind a closed connection
    }
}
