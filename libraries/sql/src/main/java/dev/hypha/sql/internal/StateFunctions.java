package dev.hypha.sql.internal;

import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.sql.Column;
import dev.hypha.sql.SqlException;
import dev.hypha.sql.spi.Scan;
import dev.hypha.sql.spi.Table;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What a query asks of a worker about its state. These functions need no engine.
final class StateFunctions {
    /// @param nanos the worker's clock
    /// @param tables the tables that it reads itself, with their columns
    record Greeting(long nanos, Map<String, List<String>> tables) {}

    /// @param rows as [CountedRows#bytes] returns them
    /// @param missing reasons by sources
    /// @param refusal why the rows are too large; then there are none
    @SuppressWarnings("ArrayRecordComponent") // it only carries the bytes, and is never compared
    record Scanned(byte[] rows, int count, Map<String, String> missing, List<String> notes, Optional<String> refusal) {}

    private StateFunctions() {}

    @DistributedFunction(name = SqlLibrary.FUNCTIONS + "greet", idempotent = true)
    static Greeting greet() {
        Map<String, List<String>> tables = new HashMap<>();
        for (StateTables.StateTable each : StateTables.ofClassPath().all()) {
            if (each.parts().stream().anyMatch(part -> part.nodeReader().isPresent())) {
                tables.put(
                        each.name(), each.columns().stream().map(Column::name).toList());
            }
        }
        return new Greeting(System.nanoTime(), tables);
    }

    /// @param greetedNanos of this worker's greeting
    @DistributedFunction(name = SqlLibrary.FUNCTIONS + "scan", idempotent = true)
    static Scanned scan(ScanRequest request, long greetedNanos) throws InterruptedException {
        List<Table<?>> parts =
                StateTables.ofClassPath().find(request.table()).orElseThrow().parts();
        NodeScan scan = new NodeScan(TaskContext.current().runtime(), request, greetedNanos);
        CountedRows rows = new CountedRows(request);
        try {
            for (Table<?> each : parts) {
                read(each, scan, rows);
            }
            return new Scanned(rows.bytes(), rows.size(), scan.missing(), scan.notes(), Optional.empty());
        } catch (SqlException e) {
            return new Scanned(new byte[0], 0, Map.of(), List.of(), Optional.of(e.reason()));
        }
    }

    private static <R extends Record> void read(Table<R> table, Scan scan, CountedRows rows)
            throws InterruptedException {
        if (table.nodeReader().isPresent()) {
            table.nodeReader().get().read(scan, rows.of(table.row()));
        }
    }
}
