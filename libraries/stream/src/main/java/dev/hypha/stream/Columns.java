package dev.hypha.stream;

import java.util.List;

/// Events as one array for each field, which a source fills. The arrays have [#ROWS] elements, and are used again.
public interface Columns<T> {
    /// The number of events that are processed together.
    int ROWS = 2048;

    /// The array of a whole number.
    long[] longs(Column.OfLong<T> column);

    /// The array of a time, in milliseconds since 1970.
    long[] millis(Column.OfTime<T> column);

    /// The array of a decimal number.
    double[] doubles(Column.OfDouble<T> column);

    /// The values of any other field, to be filled with [List#set].
    <V> List<V> values(Column<T, V> column);
}
