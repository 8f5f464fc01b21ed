package dev.hypha.stream.internal.data;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/// A growing array of bytes, which [ByteReader] reads. Not thread safe.
public final class ByteWriter {
    static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    /// Up to here, [#number] writes a length in one byte.
    private static final int SHORT_TEXT_MAX = 63;

    private byte[] bytes = new byte[32];
    private int size;

    private void reserve(int more) {
        if (more > bytes.length - size) {
            bytes = Arrays.copyOf(bytes, Math.max(Math.addExact(size, more), 2 * bytes.length));
        }
    }

    public ByteWriter octet(int value) {
        reserve(1);
        bytes[size++] = (byte) value;
        return this;
    }

    public ByteWriter flag(boolean value) {
        return octet(value ? 1 : 0);
    }

    public ByteWriter fixed(int value) {
        reserve(Integer.BYTES);
        INT.set(bytes, size, value);
        size += Integer.BYTES;
        return this;
    }

    /// Writes eight bytes that sort as the numbers do.
    public ByteWriter sortable(long value) {
        reserve(Long.BYTES);
        LONG.set(bytes, size, value ^ Long.MIN_VALUE);
        size += Long.BYTES;
        return this;
    }

    public ByteWriter decimal(double value) {
        return sortable(Double.doubleToLongBits(value));
    }

    /// Writes a number in few bytes if it is near zero.
    public ByteWriter number(long value) {
        reserve(10);
        long rest = (value << 1) ^ (value >> 63);
        int at = size;
        for (; (rest & ~0x7FL) != 0; rest >>>= 7) {
            bytes[at++] = (byte) (rest | 0x80);
        }
        bytes[at] = (byte) rest;
        size = at + 1;
        return this;
    }

    /// Writes bytes after their length.
    public ByteWriter block(byte[] value) {
        return number(value.length).append(value, value.length);
    }

    /// Writes bytes without their length.
    public ByteWriter raw(byte[] value) {
        return append(value, value.length);
    }

    public ByteWriter text(String value) {
        int length = value.length();
        if (length > SHORT_TEXT_MAX) {
            return block(Texts.bytes(value));
        }
        // Most texts are short and of ASCII, and need no array of their own.
        reserve(1 + length);
        int all = 0;
        for (int at = 0; at < length; at++) {
            char letter = value.charAt(at);
            bytes[size + 1 + at] = (byte) letter;
            all |= letter;
        }
        if (all >= 0x80) {
            return block(Texts.bytes(value));
        }
        bytes[size] = (byte) (length << 1);
        size += 1 + length;
        return this;
    }

    /// Moves the bytes of another writer here, as [#block] writes them.
    public ByteWriter drain(ByteWriter other) {
        number(other.size).append(other.bytes, other.size);
        other.size = 0;
        return this;
    }

    private ByteWriter append(byte[] source, int length) {
        reserve(length);
        System.arraycopy(source, 0, bytes, size, length);
        size += length;
        return this;
    }

    public int size() {
        return size;
    }

    /// Returns a copy of the bytes, and starts again.
    public byte[] take() {
        byte[] taken = Arrays.copyOf(bytes, size);
        size = 0;
        return taken;
    }
}
