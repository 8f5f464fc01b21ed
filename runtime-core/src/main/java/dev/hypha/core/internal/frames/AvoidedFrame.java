package dev.hypha.core.internal.frames;

import dev.hypha.spi.WireException;
import dev.hypha.spi.WireReader;
import dev.hypha.transport.CloseReason;
import dev.hypha.transport.FrameType;
import dev.hypha.transport.FrameWriter;
import dev.hypha.transport.OutgoingFrame;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The AVOIDED frame of `docs/protocol.md`: the functions for which the caller avoids the callee. It replaces the
/// previous one.
///
/// @param reasons the reasons by the names of the functions
public record AvoidedFrame(Map<String, String> reasons) implements OutgoingFrame {
    /// With these limits the frame fits on the control lane.
    private static final int FUNCTIONS_MAX = 16;

    private static final int TEXT_LENGTH_MAX = 512;

    public AvoidedFrame {
        reasons = Map.copyOf(reasons);
    }

    public static AvoidedFrame read(WireReader in) {
        int count = in.readVarInt();
        if (count < 0 || count > FUNCTIONS_MAX) {
            throw new WireException("HYP-WIRE-003 AVOIDED with " + Integer.toUnsignedString(count) + " functions");
        }
        Map<String, String> reasons = new HashMap<>();
        for (int i = 0; i < count; i++) {
            reasons.put(line(in.readText()), line(in.readText()));
        }
        return new AvoidedFrame(reasons);
    }

    /// Operators see these texts in tables, and the sender may not have cleaned them.
    private static String line(String text) {
        return text.substring(0, Math.min(text.length(), TEXT_LENGTH_MAX)).replaceAll("\\p{Cc}", " ");
    }

    @Override
    public void writeTo(FrameWriter out) {
        List<String> functions =
                reasons.keySet().stream().sorted().limit(FUNCTIONS_MAX).toList();
        out.begin(FrameType.AVOIDED, 0, 0);
        out.writeVarInt(functions.size());
        for (String each : functions) {
            out.writeString(line(each));
            out.writeString(line(reasons.getOrDefault(each, "")));
        }
    }

    @Override
    public void dropped(CloseReason reason) {
        // the report ends with the connection
    }

    @Override
    public boolean control() {
        return true;
    }
}
