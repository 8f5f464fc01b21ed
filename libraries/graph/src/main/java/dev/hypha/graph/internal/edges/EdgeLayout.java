package dev.hypha.graph.internal.edges;

/// The properties of a table of edges that are known before its entries arrive.
final class EdgeLayout {
    private final int[] starts;
    private final int[] counts;
    private final Shape shape;

    /// The conversion of entries to rows.
    ///
    /// @param weighted whether entries have weights
    /// @param floats whether all weights can be stored as floats without loss
    /// @param distinct whether duplicate entries of a row count once, with the smallest of their weights
    /// @param untagged whether the lowest bit of each target is removed at the end
    /// @param pulled whether each superstep reads all rows, and no row is ever read alone; see [RowOrder]
    record Shape(boolean weighted, boolean floats, boolean distinct, boolean untagged, boolean pulled) {
        /// Rows that are read one by one, with their targets as they were added.
        static Shape plain(boolean weighted, boolean floats, boolean distinct) {
            return new Shape(weighted, floats, distinct, false, false);
        }
    }

    /// @param starts the first row of each partition, followed by the number of rows
    /// @param counts the number of entries of each row, including duplicates
    EdgeLayout(int[] starts, int[] counts, Shape shape) {
        this.starts = starts;
        this.counts = counts;
        this.shape = shape;
    }

    int[] starts() {
        return starts;
    }

    int[] counts() {
        return counts;
    }

    int rows() {
        return counts.length;
    }

    Shape shape() {
        return shape;
    }
}
