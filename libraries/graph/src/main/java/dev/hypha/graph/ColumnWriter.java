package dev.hypha.graph;

import dev.hypha.graph.internal.Batches;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/// Writes numbers in batches, in little-endian order. Not thread safe.
public final class ColumnWriter {
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle DOUBLES =
            MethodHandles.byteArrayViewVarHandle(double[].class, ByteOrder.LITTLE_ENDIAN);

    private final Batches.Taker taker;
    private ByteBuffer batch = Batches.create();
    private long bytes;

    ColumnWriter(Batches.Sink sink) {
        this(batch -> {
            sink.write(batch);
            return batch;
        });
    }

    private ColumnWriter(Batches.Taker taker) {
        this.taker = taker;
    }

    /// A writer that passes its full buffers to `taker`.
    static ColumnWriter into(Batches.Taker taker) {
        return new ColumnWriter(taker);
    }

    private ByteBuffer room(int size) throws IOException, InterruptedException {
        if (batch.remaining() < size) {
            flush();
        }
        return batch;
    }

    /// Writes an `int`.
    ///
    /// @param value the number
    /// @throws IOException if it cannot be written
    /// @throws InterruptedException if interrupted while waiting for room
    public void writeInt(int value) throws IOException, InterruptedException {
        room(Integer.BYTES).putInt(value);
    }

    /// Writes a `long`.
    ///
    /// @param value the number
    /// @throws IOException if it cannot be written
    /// @throws InterruptedException if interrupted while waiting for room
    public void writeLong(long value) throws IOException, InterruptedException {
        room(Long.BYTES).putLong(value);
    }

    /// Writes a `double`.
    ///
    /// @param value the number
    /// @throws IOException if it cannot be written
    /// @throws InterruptedException if interrupted while waiting for room
    public void writeDouble(double value) throws IOException, InterruptedException {
        room(Double.BYTES).putDouble(value);
    }

    /// Writes the values at the given positions.
    void writeLongs(long[] values, int[] positions) throws IOException, InterruptedException {
        for (int at = 0; at < positions.length; ) {
            int end = Math.min(positions.length, at + room(Long.BYTES).remaining() / Long.BYTES);
            byte[] to = batch.array();
            int offset = batch.arrayOffset() + batch.position();
            for (; at < end; at++, offset += Long.BYTES) {
                LONGS.set(to, offset, values[positions[at]]);
            }
            batch.position(offset - batch.arrayOffset());
        }
    }

    /// Writes the values at the given positions.
    void writeDoubles(double[] values, int[] positions) throws IOException, InterruptedException {
        for (int at = 0; at < positions.length; ) {
            int end = Math.min(positions.length, at + room(Double.BYTES).remaining() / Double.BYTES);
            byte[] to = batch.array();
            int offset = batch.arrayOffset() + batch.position();
            for (; at < end; at++, offset += Double.BYTES) {
                DOUBLES.set(to, offset, values[positions[at]]);
            }
            batch.position(offset - batch.arrayOffset());
        }
    }

    /// Writes the values of the positions from `from` to `to - 1`.
    void writeLongs(long[] values, int from, int to) throws IOException, InterruptedException {
        for (int at = from; at < to; ) {
            int count = Math.min(to - at, room(Long.BYTES).remaining() / Long.BYTES);
            batch.asLongBuffer().put(values, at, count);
            batch.position(batch.position() + count * Long.BYTES);
            at += count;
        }
    }

    /// Writes the values of the positions from `from` to `to - 1`.
    void writeDoubles(double[] values, int from, int to) throws IOException, InterruptedException {
        for (int at = from; at < to; ) {
            int count = Math.min(to - at, room(Double.BYTES).remaining() / Double.BYTES);
            batch.asDoubleBuffer().put(values, at, count);
            batch.position(batch.position() + count * Double.BYTES);
            at += count;
        }
    }

    /// Passes on everything that was written so far.
    void flush() throws IOException, InterruptedException {
        if (batch.position() > 0) {
            bytes += batch.position();
            batch = taker.take(batch.flip()).clear();
        }
    }

    /// The number of bytes that were passed on.
    long bytes() {
        return bytes;
    }
}
