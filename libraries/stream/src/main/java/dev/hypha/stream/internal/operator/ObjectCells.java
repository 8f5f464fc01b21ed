package dev.hypha.stream.internal.operator;

import dev.hypha.stream.Aggregate;
import dev.hypha.stream.internal.data.Batch;
import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.data.ByteWriter;
import dev.hypha.stream.internal.data.Codec;
import dev.hypha.stream.internal.data.Shape;
import java.util.ArrayList;
import java.util.List;

/// The accumulators of an [Aggregate].
public final class ObjectCells implements Cells {
    private final Aggregate<Object, Object, Object> aggregate;
    private final Codec codec;
    private List<Object> cells = new ArrayList<>();
    private long events;

    public ObjectCells(Aggregate<Object, Object, Object> aggregate, Codec codec) {
        this.aggregate = aggregate;
        this.codec = codec;
    }

    @Override
    public void grow(int size) {
        while (cells.size() < size) {
            cells.add(aggregate.empty());
        }
    }

    @Override
    public void add(Batch batch, int[] slots) {
        Object[] rows = batch.rows();
        for (int row = 0; row < batch.size(); row++) {
            cells.set(slots[row], aggregate.add(cells.get(slots[row]), rows[row]));
        }
        events += batch.size();
    }

    @Override
    public void write(int slot, ByteWriter out) {
        codec.write(cells.get(slot), out);
    }

    @Override
    public void merge(int slot, ByteReader in) {
        cells.set(slot, aggregate.merge(cells.get(slot), codec.read(in)));
    }

    @Override
    public Object result(int slot) {
        return aggregate.result(cells.get(slot));
    }

    @Override
    public void clear() {
        cells = new ArrayList<>();
        events = 0;
    }

    /// An accumulator may keep all its events.
    @Override
    public long weight() {
        return events;
    }

    @Override
    public Shape shape() {
        return new Shape().with("value", codec);
    }
}
