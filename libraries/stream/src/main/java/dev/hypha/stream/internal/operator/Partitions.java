package dev.hypha.stream.internal.operator;

import java.util.Arrays;

/// Divides keys into many small partitions, and those among any number of workers. Checkpoints depend on these hashes.
public final class Partitions {
    public static final int COUNT = 256;

    private Partitions() {}

    static int of(long key) {
        long mixed = (key ^ (key >>> 30)) * 0xBF58476D1CE4E5B9L;
        return (int) (((mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL) >>> 56);
    }

    static int of(byte[] key) {
        return of(Arrays.hashCode(key));
    }

    /// The partition of an entry in a worker's state.
    public static int ofStored(byte[] key) {
        return key[key.length - 1] & 0xFF;
    }

    public static int owner(int partition, int workers) {
        return partition % workers;
    }
}
