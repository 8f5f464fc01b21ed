package dev.hypha.stream.internal.operator;

import dev.hypha.stream.internal.data.Batch;
import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.data.ByteWriter;
import java.util.Arrays;

/// A dictionary that numbers keys from 0. The number is the key's slot in [Cells]. A key gets one slot in each [Index].
abstract class Keys {
    /// A hash table of slots, with linear probing.
    static final class Index {
        /// Each entry is a slot plus one, or 0.
        int[] table = new int[8];

        int[] slots = new int[2];
        int size;

        void add(int slot) {
            if (size == slots.length) {
                slots = Arrays.copyOf(slots, 4 * size);
            }
            slots[size++] = slot;
        }

        void clear() {
            if (size < table.length / 64) {
                table = new int[8];
            }
            Arrays.fill(table, 0);
            size = 0;
        }
    }

    int size;

    /// Takes the keys of a batch, for [#find] and [#append].
    abstract void load(Batch batch);

    /// Finds or creates the slots of some rows of that batch.
    abstract void find(Index index, int from, int to, int[] slots);

    /// Gives each row a new slot without a search, for keys that hardly repeat.
    abstract void append(Index index, int from, int to, int[] slots);

    /// Reads a key, and finds or creates its slot.
    abstract int read(Index index, ByteReader in);

    abstract void write(int slot, ByteWriter out);

    abstract int partition(int slot);

    abstract Object key(int slot);

    abstract long hash(int slot);

    void clear() {
        size = 0;
    }

    /// The first position to try, by Fibonacci hashing.
    static int position(long hash, int[] table) {
        return (int) ((hash * 0x9E3779B97F4A7C15L) >>> Long.numberOfLeadingZeros(table.length - 1L));
    }

    /// Enters a new slot at a free position.
    final int enter(Index index, int position, int slot) {
        index.table[position] = slot + 1;
        if (2 * index.size > index.table.length) {
            int[] larger = new int[4 * index.table.length];
            for (int each = 0; each < index.size; each++) {
                int at = position(hash(index.slots[each]), larger);
                while (larger[at] != 0) {
                    at = (at + 1) & (larger.length - 1);
                }
                larger[at] = index.slots[each] + 1;
            }
            index.table = larger;
        }
        return slot;
    }
}
