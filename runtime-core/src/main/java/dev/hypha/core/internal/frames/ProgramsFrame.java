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

/// The PROGRAMS frame of `docs/protocol.md`. It is on the data lane, so that it arrives before the OUTCOME.
///
/// @param hashes by the names of the programs that the call and its nested calls have started
public record ProgramsFrame(long callId, Map<String, Long> hashes) implements OutgoingFrame {
    public static final int PROGRAMS_MAX = 32;
    public static final int NAME_LENGTH_MAX = 256;

    public static Map<String, Long> read(WireReader in) {
        int count = in.readVarInt();
        if (count < 0 || count > PROGRAMS_MAX) {
            throw new WireException("HYP-WIRE-003 PROGRAMS with " + Integer.toUnsignedString(count) + " programs");
        }
        Map<String, Long> hashes = new HashMap<>();
        for (int i = 0; i < count; i++) {
            String name = in.readText();
            if (name.length() > NAME_LENGTH_MAX) {
                throw new WireException("HYP-WIRE-003 PROGRAMS with a name of " + name.length() + " characters");
            }
            hashes.put(name, in.readLong());
        }
        return Map.copyOf(hashes);
    }

    @Override
    public void writeTo(FrameWriter out) {
        out.begin(FrameType.PROGRAMS, 0, callId);
        out.writeVarInt(hashes.size());
        new TreeMap<>(hashes).forEach((name, hash) -> {
            out.writeString(name);
            out.writeLong(hash);
        });
    }

    @Override
    public void dropped(CloseReason reason) {
        // the outcome is lost with it
    }
}
