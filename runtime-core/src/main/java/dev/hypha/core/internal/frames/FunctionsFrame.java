package dev.hypha.core.internal.frames;

import dev.hypha.spi.WireException;
import dev.hypha.spi.WireReader;
import dev.hypha.transport.CloseReason;
import dev.hypha.transport.FrameType;
import dev.hypha.transport.FrameWriter;
import dev.hypha.transport.OutgoingFrame;
import java.util.ArrayList;
import java.util.List;

/// The FUNCTIONS frame of `docs/protocol.md`: the functions that a callee has.
///
/// @param ready the ids of the functions that it can run, ascending
/// @param unbound the ids of the functions for which it has no object, ascending
public record FunctionsFrame(List<Long> ready, List<Long> unbound) implements OutgoingFrame {
    /// A node with more functions does not send them: a control frame is never cut into chunks.
    public static final int COUNT_MAX = 8 * 1024;

    public FunctionsFrame {
        ready = List.copyOf(ready);
        unbound = List.copyOf(unbound);
    }

    public static FunctionsFrame read(WireReader in) {
        return new FunctionsFrame(ids(in), ids(in));
    }

    static List<Long> ids(WireReader in) {
        int count = in.readVarInt();
        if (count < 0 || count > COUNT_MAX) {
            throw new WireException("HYP-WIRE-003 " + Integer.toUnsignedString(count) + " functions, at most "
                    + COUNT_MAX + " are read");
        }
        List<Long> ids = new ArrayList<>();
        for (int left = count; left > 0; left--) {
            ids.add(in.readLong());
        }
        return ids;
    }

    @Override
    public void writeTo(FrameWriter out) {
        out.begin(FrameType.FUNCTIONS, 0, 0);
        out.writeVarInt(ready.size());
        ready.forEach(out::writeLong);
        out.writeVarInt(unbound.size());
        unbound.forEach(out::writeLong);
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
