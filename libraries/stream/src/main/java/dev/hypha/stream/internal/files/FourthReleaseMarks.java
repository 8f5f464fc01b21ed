package dev.hypha.stream.internal.files;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// Recognizes the positions in a bucket that the fourth release has stored.
///
/// They have the same format as later ones. But that release wrote the marks in the order of a `HashMap` of their
/// keys, and later ones write them in the order in which they have met the objects.
public final class FourthReleaseMarks {
    /// So many marks are in that order by chance in less than one of a million cases.
    private static final int CONVINCING = 12;

    private static final int TABLE_BITS_MIN = 4;
    private static final int TABLE_BITS_MAX = 22;

    private FourthReleaseMarks() {}

    /// Whether the fourth release has written the positions of all workers. False if they are too short to tell.
    public static boolean are(List<byte[]> positions) {
        List<List<Long>> keys =
                positions.stream().map(FourthReleaseMarks::keysOf).toList();
        return keys.stream().anyMatch(some -> some.size() >= CONVINCING)
                && keys.stream().allMatch(FourthReleaseMarks::areInOrderOfHashMap);
    }

    private static List<Long> keysOf(byte[] position) {
        List<Long> keys = new ArrayList<>();
        ObjectMark.read(position, mark -> keys.add(mark.key()));
        return keys;
    }

    /// A table never shrinks, so it may have been larger than its keys needed.
    private static boolean areInOrderOfHashMap(List<Long> keys) {
        return IntStream.rangeClosed(TABLE_BITS_MIN, TABLE_BITS_MAX)
                .anyMatch(bits -> IntStream.range(1, keys.size())
                        .allMatch(at -> bin(keys.get(at - 1), bits) <= bin(keys.get(at), bits)));
    }

    private static int bin(long key, int bits) {
        int hash = Long.hashCode(key);
        return (hash ^ (hash >>> 16)) & ((1 << bits) - 1);
    }
}
