package dev.hypha.core.internal.frames;

import dev.hypha.spi.WireException;
import dev.hypha.spi.WireReader;
import dev.hypha.transport.CloseReason;
import dev.hypha.transport.FrameWriter;
import dev.hypha.transport.OutgoingFrame;

/// A QUEUED, STARTED or PROCEED for calls with consecutive ids.
///
/// @param first the frame of the first call
/// @param count at least 1
public record RangeFrame(ControlFrame first, int count) implements OutgoingFrame {
    static final int COUNT_MAX = 1024;

    private static final int RANGE = 1 << 2;

    /// Reads for how many calls a frame stands.
    public static int count(int flags, WireReader body) {
        int count = (flags & RANGE) == 0 ? 1 : body.readVarInt();
        if (count < 1 || count > COUNT_MAX) {
            throw new WireException("HYP-WIRE-001 a frame names " + count + " calls; it may name 1 to " + COUNT_MAX);
        }
        return count;
    }

    @Override
    public void writeTo(FrameWriter out) {
        if (count == 1) {
            first.writeTo(out);
        } else {
            out.begin(first.type(), first.flags() | RANGE, first.id());
            out.writeVarInt(count);
        }
    }

    @Override
    public void dropped(CloseReason reason) {
        first.dropped(reason);
    }

    @Override
    public boolean control() {
        return true;
    }

    @Override
    public boolean mayWait() {
        return first.mayWait();
    }
}
