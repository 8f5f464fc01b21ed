package dev.hypha.stream.kafka.internal;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;

/// What the clients of a schema registry put before a key or value: a zero, and the id of its schema in four bytes.
public final class Framing {
    public static final int BYTES = 1 + Integer.BYTES;

    private Framing() {}

    public static boolean isPresent(byte[] bytes) {
        return bytes.length >= BYTES && bytes[0] == 0;
    }

    /// The id of the schema.
    ///
    /// @throws IllegalArgumentException if the bytes have no id
    public static int id(byte[] bytes) {
        if (!isPresent(bytes)) {
            throw new IllegalArgumentException("it does not begin with a zero and the id of a schema");
        }
        return ByteBuffer.wrap(bytes).getInt(1);
    }

    public static void write(int id, ByteArrayOutputStream out) {
        out.writeBytes(ByteBuffer.allocate(BYTES).putInt(1, id).array());
    }
}
