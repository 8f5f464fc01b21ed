package dev.hypha.stream.internal.operator;

import dev.hypha.stream.internal.data.Batch;
import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.data.ByteWriter;
import dev.hypha.stream.internal.data.Shape;
import java.util.Arrays;
import java.util.function.ToDoubleFunction;

/// Sums, minima, maxima or averages of decimal numbers.
public final class DoubleCells implements Cells {
    private final Fold fold;
    private final ToDoubleFunction<Object> value;
    private double[] cells = new double[16];
    private long[] counts = new long[16];
    private int size;

    public DoubleCells(Fold fold, ToDoubleFunction<Object> value) {
        this.fold = fold;
        this.value = value;
    }

    @Override
    public void grow(int wanted) {
        if (wanted > cells.length) {
            cells = Arrays.copyOf(cells, 2 * wanted);
            counts = Arrays.copyOf(counts, 2 * wanted);
        }
        for (; size < wanted; size++) {
            cells[size] = fold == Fold.MIN ? Double.POSITIVE_INFINITY : fold == Fold.MAX ? Double.NEGATIVE_INFINITY : 0;
            counts[size] = 0;
        }
    }

    @Override
    public void add(Batch batch, int[] slots) {
        double[] values = batch.doubles(value);
        for (int row = 0; row < batch.size(); row++) {
            combine(slots[row], values[row], 1);
        }
    }

    private void combine(int slot, double other, long count) {
        double own = cells[slot];
        cells[slot] = fold == Fold.MIN ? Math.min(own, other) : fold == Fold.MAX ? Math.max(own, other) : own + other;
        counts[slot] += count;
    }

    @Override
    public void write(int slot, ByteWriter out) {
        out.decimal(cells[slot]).number(counts[slot]);
    }

    @Override
    public void merge(int slot, ByteReader in) {
        combine(slot, in.decimal(), in.number());
    }

    @Override
    public Object result(int slot) {
        return fold == Fold.AVERAGE ? cells[slot] / (double) counts[slot] : cells[slot];
    }

    @Override
    public void clear() {
        size = 0;
    }

    @Override
    public long weight() {
        return size;
    }

    @Override
    public Shape shape() {
        return new Shape().with("value", "double");
    }
}
