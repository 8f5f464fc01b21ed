package dev.hypha.graph.internal.edges;

import java.util.Arrays;

/// Counts the entries of each row of a table. Rows are numbered in the order in which vertices were found.
final class RowCounts {
    private int[] counts = new int[16];

    void add(int row) {
        if (row >= counts.length) {
            counts = Arrays.copyOf(counts, Math.max(row + 1, 2 * counts.length));
        }
        counts[row]++;
    }

    /// The number of entries of a row.
    int get(int row) {
        return row < counts.length ? counts[row] : 0;
    }

    /// The number of entries of all rows.
    long total() {
        return Arrays.stream(counts).asLongStream().sum();
    }

    /// The counts in another order.
    ///
    /// @param numbers the new number of each row
    int[] renumbered(int[] numbers) {
        int[] renumbered = new int[numbers.length];
        for (int row = 0; row < numbers.length; row++) {
            renumbered[numbers[row]] = get(row);
        }
        return renumbered;
    }
}
