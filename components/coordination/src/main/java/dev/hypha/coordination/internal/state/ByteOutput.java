package dev.hypha.coordination.internal.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;

/// Collects the numbers and texts of [RecordCodec].
final class ByteOutput {
    private byte[] bytes = new byte[128];
    private int size;

    void number(long value) {
        ensure(10);
        long rest = value;
        for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
            bytes[size++] = (byte) (rest | 0x80);
        }
        bytes[size++] = (byte) rest;
    }

    void text(String text) {
        block(text.getBytes(UTF_8));
    }

    void block(byte[] encoded) {
        number(encoded.length);
        ensure(encoded.length);
        System.arraycopy(encoded, 0, bytes, size, encoded.length);
        size += encoded.length;
    }

    private void ensure(int more) {
        if (size + more > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, size + more));
        }
    }

    byte[] bytes() {
        return Arrays.copyOf(bytes, size);
    }
}
