package dev.hypha.stream.internal.data;

import dev.hypha.stream.Column;
import dev.hypha.stream.Columns;
import java.util.Arrays;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// Up to [Columns#ROWS] events with their times, on the way from one step to the next. A batch is used again, so a step
/// must not keep it. If a source has filled columns, objects are only created when a step asks for them.
public final class Batch {
    private final long[] ownTimes = new long[Columns.ROWS];
    private final long[] longs = new long[Columns.ROWS];
    private final double[] doubles = new double[Columns.ROWS];
    private Object[] rows = new Object[Columns.ROWS];
    private long[] times = ownTimes;
    private @Nullable ColumnArrays<?> columns;
    private boolean hasRows = true;
    private boolean hasRange;
    private long earliest;
    private long latest;
    private int size;

    public int size() {
        return size;
    }

    /// Adds an event, and returns whether the batch is full.
    public boolean add(Object event, long time) {
        rows[size] = event;
        ownTimes[size] = time;
        return ++size == Columns.ROWS;
    }

    /// Makes this empty batch show the first rows of some columns.
    public void wrap(ColumnArrays<?> filled, int count) {
        columns = filled;
        size = count;
        hasRows = false;
    }

    public void clear() {
        if (hasRows) {
            // The garbage collector records each write to an old array, which costs more than a new one.
            rows = new Object[Columns.ROWS];
        }
        size = 0;
        times = ownTimes;
        columns = null;
        hasRows = true;
        hasRange = false;
    }

    public Object[] rows() {
        if (!hasRows && columns != null) {
            for (int row = 0; row < size; row++) {
                rows[row] = columns.row(row);
            }
            hasRows = true;
        }
        return rows;
    }

    /// The time of each event, in milliseconds since 1970.
    public long[] times() {
        return times;
    }

    public void timeBy(ToLongFunction<Object> time) {
        times = longs(time, ownTimes);
        hasRange = false;
    }

    public void timeAt(long now) {
        Arrays.fill(ownTimes, 0, size, now);
        hasRange = false;
    }

    public long earliest() {
        findRange();
        return earliest;
    }

    public long latest() {
        findRange();
        return latest;
    }

    private void findRange() {
        if (!hasRange) {
            long min = Long.MAX_VALUE;
            long max = Long.MIN_VALUE;
            for (int row = 0; row < size; row++) {
                min = Math.min(min, times[row]);
                max = Math.max(max, times[row]);
            }
            earliest = min;
            latest = max;
            hasRange = true;
        }
    }

    /// A number of each event. The array is valid until the next call.
    public long[] longs(ToLongFunction<Object> field) {
        return longs(field, longs);
    }

    private long[] longs(ToLongFunction<Object> field, long[] into) {
        if (columns != null && field instanceof Column<?, ?> column) {
            return (long[]) columns.array(column);
        }
        Object[] events = rows();
        for (int row = 0; row < size; row++) {
            into[row] = field.applyAsLong(events[row]);
        }
        return into;
    }

    /// A number of each event. The array is valid until the next call.
    public double[] doubles(ToDoubleFunction<Object> field) {
        Object array = columns != null && field instanceof Column<?, ?> column ? columns.array(column) : rows();
        if (array instanceof double[] column) {
            return column;
        }
        for (int row = 0; row < size; row++) {
            doubles[row] = array instanceof long[] whole ? (double) whole[row] : field.applyAsDouble(rows[row]);
        }
        return doubles;
    }

    /// A value of each event.
    public Object[] values(Function<Object, Object> field) {
        if (columns != null
                && field instanceof Column<?, ?> column
                && columns.array(column) instanceof Object[] values) {
            return values;
        }
        Object[] events = rows();
        Object[] values = new Object[size];
        for (int row = 0; row < size; row++) {
            values[row] = field.apply(events[row]);
        }
        return values;
    }
}
