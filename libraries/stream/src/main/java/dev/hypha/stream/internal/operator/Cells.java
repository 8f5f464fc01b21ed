package dev.hypha.stream.internal.operator;

import dev.hypha.stream.internal.data.Batch;
import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.data.ByteWriter;
import dev.hypha.stream.internal.data.Shape;

/// The accumulators of an aggregate, one for each slot.
public interface Cells {
    /// Adds empty accumulators until there are this many.
    void grow(int size);

    /// Adds each row of a batch to the accumulator of its slot.
    void add(Batch batch, int[] slots);

    void write(int slot, ByteWriter out);

    /// Reads an accumulator, and merges it into that of a slot.
    void merge(int slot, ByteReader in);

    Object result(int slot);

    /// Removes all accumulators.
    void clear();

    /// An estimate of the number of values in memory.
    long weight();

    Shape shape();
}
