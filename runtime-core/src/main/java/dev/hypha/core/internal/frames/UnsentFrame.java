package dev.hypha.core.internal.frames;

import dev.hypha.spi.WireException;
import dev.hypha.spi.WireReader;
import dev.hypha.transport.CloseReason;
import dev.hypha.transport.FrameType;
import dev.hypha.transport.FrameWriter;
import dev.hypha.transport.OutgoingFrame;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/// The UNSENT frame of `docs/protocol.md`: the callee's share of the calls that wait at the caller. It replaces the
/// previous one.
///
/// @param calls their numbers, by the ids of the functions
public record UnsentFrame(Map<Long, Long> calls) implements OutgoingFrame {
    /// With this limit the frame fits on the control lane.
    private static final int FUNCTIONS_MAX = 256;

    public UnsentFrame {
        calls = Map.copyOf(calls);
    }

    public static UnsentFrame read(WireReader in) {
        int count = in.readVarInt();
        if (count < 0 || count > FUNCTIONS_MAX) {
            throw new WireException("HYP-WIRE-003 UNSENT with " + Integer.toUnsignedString(count) + " functions");
        }
        Map<Long, Long> calls = new HashMap<>();
        for (int i = 0; i < count; i++) {
            calls.put(in.readLong(), Integer.toUnsignedLong(in.readVarInt()));
        }
        return new UnsentFrame(calls);
    }

    @Override
    public void writeTo(FrameWriter out) {
        out.begin(FrameType.UNSENT, 0, 0);
        out.writeVarInt(Math.min(calls.size(), FUNCTIONS_MAX));
        new TreeMap<>(calls).entrySet().stream().limit(FUNCTIONS_MAX).forEach(each -> {
            out.writeLong(each.getKey());
            out.writeVarInt(Math.clamp(each.getValue(), 0, Integer.MAX_VALUE));
        });
    }

    @Override
    public void dropped(CloseReason reason) {
        // a callee ignores the report of a closed connection
    }

    @Override
    public boolean control() {
        return true;
    }
}
