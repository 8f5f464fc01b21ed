package dev.hypha.stream.jdbc;

import dev.hypha.stream.DataType;
import dev.hypha.stream.spi.Sink;
import dev.hypha.stream.spi.TransactionalSink;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// A sink that writes a row for each result to an existing table. Immutable.
///
/// Each field goes to the column with its name, regardless of letter case and underscores. The fields of a nested
/// record have its name in front, such as `window_start`. A table that does not fit ends the job; during an outage the
/// job waits. With exactly once, the table `hypha_stream_markers` in the same schema records what is published.
public final class PostgresSink<T> implements TransactionalSink<T> {
    private final Target target;

    private PostgresSink(Target target) {
        this.target = target;
    }

    /// Inserts into a table that is named as in SQL, such as `counts` or `reports."Page Views"`.
    public static <T> PostgresSink<T> into(PostgresDatabase database, String table) {
        return new PostgresSink<>(new Target(database, table, Map.of(), List.of()));
    }

    /// Fills a column from a field, such as `window.start`. The sink then writes only the columns that are given
    /// so.
    public PostgresSink<T> column(String name, String field) {
        Map<String, String> columns = new LinkedHashMap<>(target.columns());
        columns.put(name, field);
        return new PostgresSink<>(new Target(target.database(), target.table(), columns, target.key()));
    }

    /// Updates the row that has the same values in these columns, if there is one. They need a unique index.
    public PostgresSink<T> upsertBy(String... keyColumns) {
        return new PostgresSink<>(new Target(target.database(), target.table(), target.columns(), List.of(keyColumns)));
    }

    @Override
    public void check(DataType<T> type) {
        target.columns().values().forEach(path -> ResultField.named(type, path));
    }

    @Override
    public Sink.Writer<T> open(Sink.Context<T> context) throws IOException {
        return TableWriter.open(target, context, false);
    }

    @Override
    public TransactionalSink.Transactions<T> openTransactions(Sink.Context<T> context) throws IOException {
        return TableWriter.open(target, context, true);
    }
}
