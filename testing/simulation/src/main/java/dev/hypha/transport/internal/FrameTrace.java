package dev.hypha.transport.internal;

import dev.hypha.transport.FrameType;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Names the frames in one direction of a link, for the trace.
@NullMarked
final class FrameTrace {
    private final ByteBuffer header =
            ByteBuffer.allocate(FrameLayout.HEADER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    private int bodyLeft;

    /// Stops naming frames: a socket that resumes a connection may begin in the middle of one.
    void lose() {
        bodyLeft = Integer.MAX_VALUE;
    }

    /// Takes the next bytes, and lists the frames whose headers end in them.
    String describe(byte[] bytes) {
        List<String> frames = new ArrayList<>();
        for (int at = 0; at < bytes.length; at++) {
            if (bodyLeft > 0) {
                bodyLeft--;
            } else if (!header.put(bytes[at]).hasRemaining()) {
                bodyLeft = header.getInt(0) - FrameLayout.LENGTH_MIN;
                int flags = Byte.toUnsignedInt(header.get(FrameLayout.FLAGS_AT));
                frames.add(name(header.get(FrameLayout.TYPE_AT)) + " " + header.getLong(FrameLayout.ID_AT)
                        + (flags == 0 ? "" : " flags=" + flags) + (bodyLeft == 0 ? "" : " (" + bodyLeft + " B)"));
                header.clear();
            }
        }
        return frames.isEmpty() ? bytes.length + " more bytes" : String.join(", ", frames);
    }

    private static String name(byte type) {
        try {
            for (Field each : FrameType.class.getFields()) {
                if (each.getByte(null) == type) {
                    return each.getName();
                }
            }
            return "type " + type;
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("the constants of FrameType are not public", e);
        }
    }
}
