package dev.hypha.graph.internal.edges;

import dev.hypha.spi.internal.Thresholds;
import java.util.Arrays;

/// Orders in which rows can be read faster when all of them are read.
///
/// Rows of the same length are placed together, so that the processor predicts correctly where each of them ends.
/// They are only moved within a window of rows, so that the results of a window stay in the cache. Rows that are
/// referred to most often get neighbouring places, so that a cache line which is read repeatedly has other such rows
/// on it. Rows with a similar number of references keep their order (Faldu, Diamond, Grot, IISWC 2019, call this
/// degree-based grouping).
public final class RowOrder {
    /// The maximum number of rows that are reordered together.
    public static final int WINDOW = Thresholds.of(1 << 14, 4);

    private RowOrder() {}

    /// Orders rows by the number of their entries, longest first, within windows that begin with each partition.
    ///
    /// @param starts the first row of each partition, followed by the number of rows
    /// @param counts the number of entries of each row
    /// @return the row at each position
    static int[] byLength(int[] starts, int[] counts) {
        int[] order = new int[counts.length];
        long[] keys = new long[WINDOW];
        for (int partition = 0; partition + 1 < starts.length; partition++) {
            for (int from = starts[partition]; from < starts[partition + 1]; from += WINDOW) {
                int count = Math.min(WINDOW, starts[partition + 1] - from);
                for (int i = 0; i < count; i++) {
                    keys[i] = (long) (Integer.MAX_VALUE - counts[from + i]) << Integer.SIZE | (from + i);
                }
                Arrays.sort(keys, 0, count);
                for (int i = 0; i < count; i++) {
                    order[from + i] = (int) keys[i];
                }
            }
        }
        return order;
    }

    /// Orders places by the number of references, rounded down to a power of two, most references first.
    ///
    /// @param rows the number of rows that can be referred to
    /// @param targets the references
    /// @param count the number of references in `targets`
    /// @return the place of each row
    static int[] byReferences(int rows, int[] targets, int count) {
        int[] places = new int[rows];
        for (int i = 0; i < count; i++) {
            places[targets[i]]++;
        }
        int[] next = new int[Integer.SIZE + 2];
        for (int references : places) {
            next[Integer.numberOfLeadingZeros(references) + 1]++;
        }
        for (int group = 0; group <= Integer.SIZE; group++) {
            next[group + 1] += next[group];
        }
        for (int row = 0; row < rows; row++) {
            places[row] = next[Integer.numberOfLeadingZeros(places[row])]++;
        }
        return places;
    }
}
