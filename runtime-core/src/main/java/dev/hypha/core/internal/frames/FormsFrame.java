package dev.hypha.core.internal.frames;

import dev.hypha.spi.WireReader;
import dev.hypha.transport.CloseReason;
import dev.hypha.transport.FrameType;
import dev.hypha.transport.FrameWriter;
import dev.hypha.transport.OutgoingFrame;
import java.util.List;

/// The FORMS frame of `docs/protocol.md`: the records that a node can read in their fixed form.
public record FormsFrame(List<Long> ids) implements OutgoingFrame {
    /// Further records keep the usual form, because a control frame is never cut into chunks.
    private static final int COUNT_MAX = 2_000;

    public FormsFrame {
        ids = List.copyOf(ids.subList(0, Math.min(ids.size(), COUNT_MAX)));
    }

    public static FormsFrame read(WireReader in) {
        return new FormsFrame(FunctionsFrame.ids(in));
    }

    @Override
    public void writeTo(FrameWriter out) {
        out.begin(FrameType.FORMS, 0, 0);
        out.writeVarInt(ids.size());
        ids.forEach(out::writeLong);
    }

    @Override
    public void dropped(CloseReason reason) {
        // they are sent again over the next connection
    }

    @Override
    public boolean control() {
        return true;
    }
}
