package dev.hypha.sql.internal;

import dev.hypha.sql.SqlException;
import dev.hypha.sql.spi.Comparison;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Collects the rows that a reader produces: only the needed columns of those that pass the comparisons, and equal rows
/// once with their number. So a count by groups moves one row for each group, and the query needs no rewriting.
final class CountedRows {
    /// Below the largest message between nodes.
    private static final int BYTES_MAX = 48 << 20;

    private final ScanRequest request;
    private final Map<ByteBuffer, long[]> counts = new LinkedHashMap<>();
    private long bytes;

    CountedRows(ScanRequest request) {
        this.request = request;
    }

    /// Returns what receives the rows of a reader.
    <R extends Record> Consumer<R> of(Class<R> row) {
        RowType type = new RowType(row);
        return each -> add(type, each);
    }

    private void add(RowType type, Record row) {
        for (Comparison each : request.comparisons()) {
            if (!each.accepts(type.value(row, each.column()))) {
                return;
            }
        }
        List<@Nullable Object> values = new ArrayList<>();
        request.columns().forEach(column -> values.add(type.value(row, column)));
        byte[] encoded = Values.bytesOf(values);
        if (counts.computeIfAbsent(ByteBuffer.wrap(encoded), _ -> new long[1])[0]++ == 0) {
            bytes += Long.BYTES + encoded.length;
        }
        if (bytes > BYTES_MAX) {
            throw SqlException.Kind.TOO_LARGE.because("the rows of " + request.table() + " take more than "
                    + (BYTES_MAX >> 20) + " MiB on one node; select fewer columns, or compare one with a value");
        }
    }

    int size() {
        return counts.size();
    }

    /// For each distinct row its number as a `long`, and the list of its [Values].
    byte[] bytes() {
        ByteBuffer all = ByteBuffer.allocate((int) bytes);
        counts.forEach((row, count) -> all.putLong(count[0]).put(row.duplicate()));
        return all.array();
    }
}
