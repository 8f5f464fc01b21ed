package dev.hypha.sql.duckdb.internal.child;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;

/// The texts of one column in a group of rows, as a page of Parquet. Not thread safe.
final class ExtractColumn {
    private static final VarHandle LENGTHS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
    private static final int DATA_PAGE = 0;
    private static final int PLAIN = 0;
    private static final int RLE = 3;

    /// A bit for each row that has a value.
    private final byte[] present = new byte[(Extract.GROUP_ROWS + PlainScan.BUFFER_BYTES) / Byte.SIZE];
    private byte[] values = {};
    private int size;
    private int lastStart;

    void set(int row, byte[] bytes, int from, int to) {
        if (values.length - size < Integer.BYTES + to - from) {
            values = Arrays.copyOf(values, 2 * (size + Integer.BYTES + to - from));
        }
        present[row >>> 3] |= (byte) (1 << (row & 7));
        lastStart = size;
        LENGTHS.set(values, size, to - from);
        System.arraycopy(bytes, from, values, size + Integer.BYTES, to - from);
        size += Integer.BYTES + to - from;
    }

    void set(int row, String text) {
        byte[] bytes = text.getBytes(UTF_8);
        set(row, bytes, 0, bytes.length);
    }

    /// Takes back the value of the last row, if it has one.
    void unset(int row) {
        if ((present[row >>> 3] & (1 << (row & 7))) != 0) {
            present[row >>> 3] ^= (byte) (1 << (row & 7));
            size = lastStart;
        }
    }

    int size() {
        return size;
    }

    /// Returns the page, which is valid until the next value is set, and begins a new one.
    List<ByteBuffer> takePage(int rows) {
        int bitBytes = Math.ceilDiv(rows, Byte.SIZE);
        byte[] run = Thrift.varintOf(2L * bitBytes + 1);
        ByteBuffer levels = ByteBuffer.allocate(Integer.BYTES + run.length + bitBytes)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(run.length + bitBytes)
                .put(run)
                .put(present, 0, bitBytes)
                .flip();
        int length = levels.remaining() + size;
        Thrift header = new Thrift()
                .i32(1, DATA_PAGE)
                .i32(2, length)
                .i32(3, length)
                .struct(5, new Thrift().i32(1, rows).i32(2, PLAIN).i32(3, RLE).i32(4, RLE));
        List<ByteBuffer> page = List.of(ByteBuffer.wrap(header.bytes()), levels, ByteBuffer.wrap(values, 0, size));
        Arrays.fill(present, (byte) 0);
        size = 0;
        return page;
    }
}
