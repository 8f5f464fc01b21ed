package dev.hypha.stream.internal.data;

import java.nio.ByteBuffer;

/// Copies the content of buffers.
public final class Bytes {
    private Bytes() {}

    public static byte[] of(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(buffer.position(), bytes);
        return bytes;
    }
}
