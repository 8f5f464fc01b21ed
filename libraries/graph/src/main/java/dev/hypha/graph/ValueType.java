package dev.hypha.graph;

import dev.hypha.graph.internal.ResultLines;
import java.io.IOException;

/// Converts values of one type to bytes and back. Must be the same on all nodes.
///
/// @param <T> the type of the values
public interface ValueType<T> {
    /// Whole numbers.
    ValueType<Long> LONG = new ValueType<>() {
        @Override
        public void write(Long value, ColumnWriter out) throws IOException, InterruptedException {
            out.writeLong(value);
        }

        @Override
        public Long read(ColumnReader in) throws IOException, InterruptedException {
            return in.readLong();
        }
    };

    /// Floating-point numbers.
    ValueType<Double> DOUBLE = new ValueType<>() {
        @Override
        public void write(Double value, ColumnWriter out) throws IOException, InterruptedException {
            out.writeDouble(value);
        }

        @Override
        public Double read(ColumnReader in) throws IOException, InterruptedException {
            return in.readDouble();
        }
    };

    /// Lists of whole numbers.
    ValueType<long[]> LONGS = new ValueType<>() {
        @Override
        public void write(long[] value, ColumnWriter out) throws IOException, InterruptedException {
            out.writeInt(value.length);
            for (long each : value) {
                out.writeLong(each);
            }
        }

        @Override
        public long[] read(ColumnReader in) throws IOException, InterruptedException {
            long[] value = new long[in.readCount(Integer.MAX_VALUE - 8)];
            for (int i = 0; i < value.length; i++) {
                value[i] = in.readLong();
            }
            return value;
        }
    };

    /// Writes a value.
    ///
    /// @param value the value
    /// @param out the destination
    /// @throws IOException if it cannot be written
    /// @throws InterruptedException if interrupted while waiting for room
    void write(T value, ColumnWriter out) throws IOException, InterruptedException;

    /// Reads a value that [#write] has written.
    ///
    /// @param in the source
    /// @return the value
    /// @throws IOException if it cannot be read, or is not a valid value
    /// @throws InterruptedException if interrupted while waiting for bytes
    T read(ColumnReader in) throws IOException, InterruptedException;

    /// The text of a value in a file of results.
    ///
    /// @param value the value, which is not null
    /// @return by default its `toString`, and for an array its elements, as in `[1,2,3]`
    default String toResultText(T value) {
        return ResultLines.textOf(value);
    }
}
