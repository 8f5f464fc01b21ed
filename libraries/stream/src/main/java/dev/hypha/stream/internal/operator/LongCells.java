package dev.hypha.stream.internal.operator;

import dev.hypha.stream.internal.data.Batch;
import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.data.ByteWriter;
import dev.hypha.stream.internal.data.Shape;
import java.util.Arrays;
import java.util.function.ToLongFunction;

/// Counts, sums, minima or maxima of whole numbers.
public final class LongCells implements Cells {
    /// The sum in a slot has left the range of a `long`. The caller knows its key and window.
    static final class Overflow extends RuntimeException {
        final int slot;

        Overflow(int slot) {
            this.slot = slot;
        }
    }

    private final Fold fold;
    private final ToLongFunction<Object> value;
    private long[] cells = new long[16];
    private int size;

    public LongCells(Fold fold, ToLongFunction<Object> value) {
        this.fold = fold;
        this.value = value;
    }

    public static LongCells count() {
        return new LongCells(Fold.COUNT, _ -> 1);
    }

    @Override
    public void grow(int wanted) {
        if (wanted > cells.length) {
            cells = Arrays.copyOf(cells, 2 * wanted);
        }
        for (; size < wanted; size++) {
            cells[size] = fold == Fold.MIN ? Long.MAX_VALUE : fold == Fold.MAX ? Long.MIN_VALUE : 0;
        }
    }

    @Override
    public void add(Batch batch, int[] slots) {
        long[] into = cells;
        int rows = batch.size();
        if (fold == Fold.COUNT) {
            for (int row = 0; row < rows; row++) {
                into[slots[row]]++;
            }
        } else {
            long[] values = batch.longs(value);
            for (int row = 0; row < rows; row++) {
                combine(slots[row], values[row]);
            }
        }
    }

    private void combine(int slot, long second) {
        long first = cells[slot];
        try {
            cells[slot] = fold == Fold.MIN
                    ? Math.min(first, second)
                    : fold == Fold.MAX ? Math.max(first, second) : Math.addExact(first, second);
        } catch (ArithmeticException e) {
            throw new Overflow(slot);
        }
    }

    @Override
    public void write(int slot, ByteWriter out) {
        out.number(cells[slot]);
    }

    @Override
    public void merge(int slot, ByteReader in) {
        combine(slot, in.number());
    }

    @Override
    public Object result(int slot) {
        return cells[slot];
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
        return new Shape().with("value", "long");
    }
}
