package dev.hypha.graph.internal.edges;

import java.util.Arrays;

/// Assigns numbers to distinct longs, in the order in which they are added; uses 12 to 24 bytes for each.
///
/// If keys are not negative, and at most [#SPARSENESS] times as large as their count, a table is indexed by the keys
/// themselves: a single read finds a number, and numbers of similar keys are close together in memory. Otherwise it
/// is a hash table with open addressing.
public final class LongIndex {
    private static final int SPARSENESS = 4;

    /// A table of up to 16 MB may be emptier, as it is while the first edges of a graph are read.
    private static final int SMALL = 1 << 22;

    private static final int SMALL_SPARSENESS = 64;
    private static final int DIRECT_MIN = 1 << 12;
    private static final int LENGTH_MAX = Integer.MAX_VALUE - 8;

    private long[] keys;
    private long largest;
    private long smallest;
    private int size;
    private boolean direct = true;

    /// The number of a key plus one, or 0 for a free place. The place is the key itself, or the first suitable
    /// one from the key's hash on.
    private int[] table = new int[DIRECT_MIN];

    /// The finalizer of SplitMix64 (Steele, Lea, Flood, OOPSLA 2014).
    public static long mix(long value) {
        long z = value + 0x9E3779B97F4A7C15L;
        z = (z ^ (z >>> 30)) * 0xBF58476D1CE4E5B9L;
        z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
        return z ^ (z >>> 31);
    }

    public LongIndex(int expected) {
        keys = new long[Math.max(expected, 16)];
    }

    /// Numbers distinct keys by their positions in an array, which it keeps. No key may be added.
    static LongIndex of(long[] keys) {
        LongIndex index = new LongIndex(0);
        index.keys = keys;
        index.size = keys.length;
        for (long key : keys) {
            index.smallest = Math.min(index.smallest, key);
            index.largest = Math.max(index.largest, key);
        }
        index.index();
        return index;
    }

    public int size() {
        return size;
    }

    /// The key with a number.
    public long key(int index) {
        return keys[index];
    }

    /// All keys in the order of their numbers.
    long[] keys() {
        return Arrays.copyOf(keys, size);
    }

    /// The key's number; a new key gets the next number.
    public int add(long key) {
        int found = find(key);
        return found >= 0 ? found : append(key);
    }

    /// The key's number, or -1 if it has none.
    public int find(long key) {
        if (direct) {
            return key >= 0 && key < table.length ? table[(int) key] - 1 : -1;
        }
        return table[slot(key)] - 1;
    }

    private int slot(long key) {
        int mask = table.length - 1;
        int slot = (int) mix(key) & mask;
        while (table[slot] != 0 && keys[table[slot] - 1] != key) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    private int append(long key) {
        if (size == keys.length) {
            keys = Arrays.copyOf(keys, Math.multiplyExact(keys.length, 2));
        }
        keys[size++] = key;
        smallest = Math.min(smallest, key);
        largest = Math.max(largest, key);
        if (direct) {
            makeRoom(key);
        } else if (2L * size > table.length) {
            index();
        }
        table[direct ? (int) key : slot(key)] = size;
        return size - 1;
    }

    private void makeRoom(long key) {
        if (!isDense()) {
            index();
        } else if (key >= table.length) {
            long wanted = Math.max(key + 1, 2L * table.length);
            long most = directLength(keys.length);
            table = Arrays.copyOf(table, (int) Math.min(wanted, most));
        }
    }

    private boolean isDense() {
        return smallest >= 0 && largest < directLength(size);
    }

    private static long directLength(long keys) {
        return Math.min(LENGTH_MAX, DIRECT_MIN + Math.max(SPARSENESS * keys, Math.min(SMALL, SMALL_SPARSENESS * keys)));
    }

    /// Creates a new table, of the kind that suits the keys.
    private void index() {
        direct = isDense();
        int hashed = Math.multiplyExact(Integer.highestOneBit(Math.max(size, DIRECT_MIN)), SPARSENESS);
        table = new int[direct ? (int) largest + 1 : hashed];
        for (int i = 0; i < size; i++) {
            table[direct ? (int) keys[i] : slot(keys[i])] = i + 1;
        }
    }
}
