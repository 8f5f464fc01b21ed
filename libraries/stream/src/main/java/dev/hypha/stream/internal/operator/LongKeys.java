package dev.hypha.stream.internal.operator;

import dev.hypha.stream.internal.data.Batch;
import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.data.ByteWriter;
import java.util.Arrays;
import java.util.function.ToLongFunction;

/// Keys that are whole numbers.
final class LongKeys extends Keys {
    private final ToLongFunction<Object> function;
    private long[] keys = new long[16];
    private long[] loaded = {};

    LongKeys(ToLongFunction<Object> function) {
        this.function = function;
    }

    @Override
    void load(Batch batch) {
        loaded = batch.longs(function);
    }

    @Override
    void find(Index index, int from, int to, int[] slots) {
        for (int row = findKnown(index.table, from, to, slots);
                row < to;
                row = findKnown(index.table, row + 1, to, slots)) {
            slots[row] = slot(index, loaded[row]);
        }
    }

    /// Returns the first row with a new key. This loop calls nothing, so all that it needs stays in registers.
    private int findKnown(int[] table, int from, int to, int[] slots) {
        long[] known = keys;
        long[] wanted = loaded;
        for (int row = from; row < to; row++) {
            long key = wanted[row];
            int at = position(key, table);
            int slot = table[at] - 1;
            while (slot >= 0 && known[slot] != key) {
                at = (at + 1) & (table.length - 1);
                slot = table[at] - 1;
            }
            if (slot < 0) {
                return row;
            }
            slots[row] = slot;
        }
        return to;
    }

    private int slot(Index index, long key) {
        int[] table = index.table;
        int at = position(key, table);
        for (; table[at] != 0; at = (at + 1) & (table.length - 1)) {
            if (keys[table[at] - 1] == key) {
                return table[at] - 1;
            }
        }
        return enter(index, at, add(index, key));
    }

    private int add(Index index, long key) {
        if (size == keys.length) {
            keys = Arrays.copyOf(keys, 2 * size);
        }
        keys[size] = key;
        index.add(size);
        return size++;
    }

    @Override
    void append(Index index, int from, int to, int[] slots) {
        for (int row = from; row < to; row++) {
            slots[row] = add(index, loaded[row]);
        }
    }

    @Override
    int read(Index index, ByteReader in) {
        return slot(index, in.number());
    }

    @Override
    void write(int slot, ByteWriter out) {
        out.number(keys[slot]);
    }

    @Override
    int partition(int slot) {
        return Partitions.of(keys[slot]);
    }

    @Override
    Object key(int slot) {
        return keys[slot];
    }

    @Override
    long hash(int slot) {
        return keys[slot];
    }
}
