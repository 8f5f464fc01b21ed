package dev.hypha.stream.internal.data;

import java.util.Arrays;
import java.util.List;
import java.util.Map;

/// Reads what a [ByteWriter] has written. Invalid bytes cause an [IllegalArgumentException]. Not thread safe.
public final class ByteReader {
    private final byte[] bytes;
    private final Map<Integer, List<String>> layouts;
    private int at;

    public ByteReader(byte[] bytes) {
        this(bytes, Map.of());
    }

    /// Reads bytes that an earlier version of the program may have written.
    ///
    /// @param layouts the fields of the records of those versions, by fingerprint
    public ByteReader(byte[] bytes, Map<Integer, List<String>> layouts) {
        this.bytes = bytes;
        this.layouts = layouts;
    }

    List<String> layout(int fingerprint) {
        List<String> fields = layouts.get(fingerprint);
        if (fields == null) {
            throw new IllegalArgumentException(
                    "a record has unknown fields; all nodes need the same version of the program");
        }
        return fields;
    }

    private int skip(int length) {
        if (length > bytes.length - at) {
            throw new IllegalArgumentException("a value is cut off after " + bytes.length + " bytes");
        }
        at += length;
        return at - length;
    }

    public boolean hasMore() {
        return at < bytes.length;
    }

    public int octet() {
        return bytes[skip(1)] & 0xFF;
    }

    public boolean flag() {
        return octet() != 0;
    }

    public int fixed() {
        return (int) ByteWriter.INT.get(bytes, skip(Integer.BYTES));
    }

    public long sortable() {
        return (long) ByteWriter.LONG.get(bytes, skip(Long.BYTES)) ^ Long.MIN_VALUE;
    }

    public double decimal() {
        return Double.longBitsToDouble(sortable());
    }

    public long number() {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            int next = octet();
            value |= (next & 0x7FL) << shift;
            if (next < 0x80) {
                return (value >>> 1) ^ -(value & 1);
            }
        }
        throw new IllegalArgumentException("a number has more than 64 bits");
    }

    /// Reads the number of the following elements, each of which has at least one byte.
    public int length() {
        long length = number();
        if (length < 0 || length > bytes.length - at) {
            throw new IllegalArgumentException("a length of " + length + " exceeds the remaining bytes");
        }
        return (int) length;
    }

    public byte[] block() {
        int from = skip(length());
        return Arrays.copyOfRange(bytes, from, at);
    }

    public String text() {
        int from = skip(length());
        return Texts.of(bytes, from, at);
    }
}
