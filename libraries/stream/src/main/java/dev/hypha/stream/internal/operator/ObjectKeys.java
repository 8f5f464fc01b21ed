package dev.hypha.stream.internal.operator;

import dev.hypha.stream.internal.data.Batch;
import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.data.ByteWriter;
import java.util.Arrays;

/// Keys of any type, such as texts. Each is converted to bytes once for its slot, not for each event.
final class ObjectKeys extends Keys {
    private final KeySelector selector;
    private final ByteWriter scratch = new ByteWriter();
    private Object[] keys = new Object[16];
    private int[] hashes = new int[16];
    private Object[] loaded = {};

    ObjectKeys(KeySelector selector) {
        this.selector = selector;
    }

    @Override
    void load(Batch batch) {
        loaded = selector.of(batch);
    }

    @Override
    void find(Index index, int from, int to, int[] slots) {
        for (int row = from; row < to; row++) {
            slots[row] = slot(index, loaded[row]);
        }
    }

    private int slot(Index index, Object key) {
        int[] table = index.table;
        int hash = key.hashCode();
        int at = position(hash, table);
        for (; table[at] != 0; at = (at + 1) & (table.length - 1)) {
            if (hashes[table[at] - 1] == hash && key.equals(keys[table[at] - 1])) {
                return table[at] - 1;
            }
        }
        return enter(index, at, add(index, key, hash));
    }

    private int add(Index index, Object key, int hash) {
        if (size == keys.length) {
            keys = Arrays.copyOf(keys, 2 * size);
            hashes = Arrays.copyOf(hashes, 2 * size);
        }
        keys[size] = key;
        hashes[size] = hash;
        index.add(size);
        return size++;
    }

    @Override
    void append(Index index, int from, int to, int[] slots) {
        for (int row = from; row < to; row++) {
            slots[row] = add(index, loaded[row], 0);
        }
    }

    @Override
    int read(Index index, ByteReader in) {
        return slot(index, selector.codec().read(in));
    }

    @Override
    void write(int slot, ByteWriter out) {
        selector.codec().write(keys[slot], out);
    }

    @Override
    int partition(int slot) {
        write(slot, scratch);
        return Partitions.of(scratch.take());
    }

    @Override
    Object key(int slot) {
        return keys[slot];
    }

    @Override
    long hash(int slot) {
        return hashes[slot];
    }

    @Override
    void clear() {
        Arrays.fill(keys, 0, size, null);
        super.clear();
    }
}
