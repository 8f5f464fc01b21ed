package dev.hypha.coordination.internal.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.function.Function;

/// Reads what [ByteOutput] wrote. Throws an [IllegalArgumentException] for any other bytes.
final class ByteInput {
    private static final int DEPTH_MAX = 16;

    private final byte[] bytes;
    private int position;
    private int depth;

    ByteInput(byte[] bytes) {
        this.bytes = bytes;
    }

    long number() {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE && position < bytes.length; shift += 7) {
            byte next = bytes[position++];
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new IllegalArgumentException("a number has no end");
    }

    /// Reads a count of things that each take at least one byte.
    int length() {
        long length = number();
        if (length < 0 || length > bytes.length - position) {
            throw new IllegalArgumentException("a length of " + length + " exceeds the remaining bytes");
        }
        return (int) length;
    }

    String text() {
        int length = length();
        position += length;
        return new String(bytes, position - length, length, UTF_8);
    }

    byte[] block() {
        int length = length();
        position += length;
        return Arrays.copyOfRange(bytes, position - length, position);
    }

    Object nested(Function<ByteInput, Object> reader) {
        if (++depth > DEPTH_MAX) {
            throw new IllegalArgumentException("it is nested too deeply");
        }
        Object value = reader.apply(this);
        depth--;
        return value;
    }

    void expectEnd() {
        if (position < bytes.length) {
            throw new IllegalArgumentException((bytes.length - position) + " bytes follow its end");
        }
    }
}
