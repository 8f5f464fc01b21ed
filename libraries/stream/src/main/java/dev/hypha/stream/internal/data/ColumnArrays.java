package dev.hypha.stream.internal.data;

import dev.hypha.stream.Column;
import dev.hypha.stream.Columns;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/// The arrays of [Columns], one for each field of a record.
public final class ColumnArrays<T> implements Columns<T> {
    private final RecordAccess access;
    private final Map<String, Object> arrays = new HashMap<>();
    private final List<IntFunction<Object>> readers = new ArrayList<>();

    public ColumnArrays(Class<?> type) {
        access = new RecordAccess(type);
        access.fields().forEach(field -> readers.add(allocate(field.getName(), field.getType())));
    }

    private IntFunction<Object> allocate(String name, Class<?> type) {
        if (type == long.class || type == int.class || type == Instant.class) {
            long[] longs = new long[ROWS];
            arrays.put(name, longs);
            return type == long.class
                    ? row -> longs[row]
                    : type == int.class ? row -> Math.toIntExact(longs[row]) : row -> Instant.ofEpochMilli(longs[row]);
        } else if (type == double.class) {
            double[] doubles = new double[ROWS];
            arrays.put(name, doubles);
            return row -> doubles[row];
        }
        Object[] values = new Object[ROWS];
        arrays.put(name, values);
        return row -> values[row];
    }

    Object array(Column<?, ?> column) {
        return Codecs.named(arrays, column.name());
    }

    Object row(int row) {
        @Nullable Object[] values = new Object[readers.size()];
        for (int field = 0; field < values.length; field++) {
            values[field] = readers.get(field).apply(row);
        }
        return access.create(values);
    }

    @Override
    public long[] longs(Column.OfLong<T> column) {
        return (long[]) array(column);
    }

    @Override
    public long[] millis(Column.OfTime<T> column) {
        return (long[]) array(column);
    }

    @Override
    public double[] doubles(Column.OfDouble<T> column) {
        return (double[]) array(column);
    }

    @Override
    @SuppressWarnings("unchecked") // the list only accepts values of the column's type
    public <V> List<V> values(Column<T, V> column) {
        return (List<V>) Arrays.asList((Object[]) array(column));
    }
}
