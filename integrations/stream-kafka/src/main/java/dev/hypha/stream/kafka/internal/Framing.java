package dev.hypha.stream.kafka.internal;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.UUID;

/// What the clients of a schema registry put before a key or value: a zero, and the id of its schema in four bytes.
/// Newer ones can put that into a header instead, or a one and the GUID of the schema.
public final class Framing {
    public static final int BYTES = 1 + Integer.BYTES;

    private Framing() {}

    public static boolean isPresent(byte[] bytes) {
        return bytes.length >= BYTES && bytes[0] == 0;
    }

    /// The id of the schema.
    ///
    /// @throws IllegalArgumentException if the bytes have no id
    public static SchemaId id(byte[] bytes) {
        if (!isPresent(bytes)) {
            throw new IllegalArgumentException("it does not begin with a zero and the id of a schema");
        }
        return new SchemaId(Integer.toString(ByteBuffer.wrap(bytes).getInt(1)), false);
    }

    /// The id of the schema in a header.
    ///
    /// @throws IllegalArgumentException if the header has no id
    public static SchemaId idInHeader(byte[] header) {
        if (isPresent(header)) {
            return id(header);
        }
        if (header.length < 1 + 2 * Long.BYTES || header[0] != 1) {
            throw new IllegalArgumentException("the header for its schema has neither an id nor a GUID");
        }
        ByteBuffer guid = ByteBuffer.wrap(header).position(1);
        return new SchemaId(new UUID(guid.getLong(), guid.getLong()).toString(), true);
    }

    public static void write(int id, ByteArrayOutputStream out) {
        out.writeBytes(ByteBuffer.allocate(BYTES).putInt(1, id).array());
    }
}
