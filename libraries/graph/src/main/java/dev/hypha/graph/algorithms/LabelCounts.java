package dev.hypha.graph.algorithms;

import java.util.Arrays;

/// Finds the most frequent of some labels, and the smallest of those if there are several.
final class LabelCounts {
    /// From this number of labels on, a hash table is faster than sorting.
    private static final int COUNTED_MIN = 8;

    private static final int COUNTED_MAX = 1 << 16;

    /// Labels that collide more often than this, on average, are sorted after all.
    private static final int PROBES_MAX = 8;

    /// It ends with the worker's thread.
    private static final ThreadLocal<LabelCounts> TABLE = ThreadLocal.withInitial(LabelCounts::new);

    private long[] labels = {};
    private int[] counts = {};

    private LabelCounts() {}

    /// @param heard has the labels in its first places, and may be changed
    /// @param count at least 1
    static long mostFrequent(long[] heard, int count) {
        // After a few iterations most vertices hear mainly one label.
        long guess = heard[count / 2];
        int times = 0;
        for (int i = 0; i < count; i++) {
            times += heard[i] == guess ? 1 : 0;
        }
        if (times > count / 2) {
            return guess;
        }
        return count < COUNTED_MIN || count > COUNTED_MAX
                ? bySorting(heard, count)
                : TABLE.get().byCounting(heard, count);
    }

    private long byCounting(long[] heard, int count) {
        int size = 4 * Integer.highestOneBit(count);
        if (size > counts.length) {
            labels = new long[size];
            counts = new int[size];
        }
        Arrays.fill(counts, 0, size, 0);
        int shift = Long.numberOfLeadingZeros(size - 1L);
        int probes = PROBES_MAX * count;
        long most = 0;
        int mostTimes = 0;
        for (int i = 0; i < count; i++) {
            long label = heard[i];
            int at = (int) ((label * 0x9E3779B97F4A7C15L) >>> shift);
            for (; counts[at] != 0 && labels[at] != label; at = (at + 1) & (size - 1)) {
                if (--probes == 0) {
                    return bySorting(heard, count);
                }
            }
            labels[at] = label;
            int times = ++counts[at];
            if (times > mostTimes || (times == mostTimes && label < most)) {
                mostTimes = times;
                most = label;
            }
        }
        return most;
    }

    private static long bySorting(long[] heard, int count) {
        Arrays.sort(heard, 0, count);
        long most = 0;
        int mostTimes = 0;
        for (int i = 0; i < count; ) {
            int begin = i;
            while (i < count && heard[i] == heard[begin]) {
                i++;
            }
            if (i - begin > mostTimes) {
                mostTimes = i - begin;
                most = heard[begin];
            }
        }
        return most;
    }
}
