package dev.hypha.stream.internal.data;

/// Converts the values of one type to bytes and back. Thread safe.
public interface Codec {
    void write(Object value, ByteWriter out);

    Object read(ByteReader in);

    /// Adds the type and all its parts to a shape.
    ///
    /// @param path the name of the value, such as `key.country`
    void describe(String path, Shape shape);

    default byte[] encode(Object value) {
        ByteWriter out = new ByteWriter();
        write(value, out);
        return out.take();
    }
}
