package dev.hypha.sql.duckdb.internal;

import dev.hypha.Progress;
import dev.hypha.sql.Column;
import dev.hypha.sql.FileTable;
import dev.hypha.sql.RowReceiver;
import dev.hypha.sql.Sql;
import dev.hypha.sql.SqlException;
import dev.hypha.sql.SqlReport;
import dev.hypha.sql.SqlResult;
import dev.hypha.sql.duckdb.internal.files.Engines;
import dev.hypha.sql.spi.Requester;
import dev.hypha.sql.spi.Table;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Queries with some terms, on the engines of a process.
record DuckDbSql(Engines engines, Terms terms) implements Sql {
    private static final long RESULT_BYTES_MAX =
            Math.min(256L << 20, Runtime.getRuntime().maxMemory() / 4);

    /// About what an object and the reference to it take.
    private static final int OBJECT_BYTES = 32;

    @Override
    public SqlResult query(String text, @Nullable Object... parameters) throws InterruptedException {
        var result = new RowReceiver() {
            final List<Column> columns = new ArrayList<>();
            final List<List<@Nullable Object>> rows = new ArrayList<>();
            long bytes;

            @Override
            public void begin(List<Column> all) {
                columns.addAll(all);
            }

            @Override
            public void accept(List<@Nullable Object> values) {
                rows.add(values);
                bytes += 2 * OBJECT_BYTES + sizeOf(values);
                if (bytes > RESULT_BYTES_MAX) {
                    throw SqlException.Kind.TOO_LARGE.because(
                            "the result takes more than " + (RESULT_BYTES_MAX >> 20) + " MiB after " + rows.size()
                                    + " rows; add a limit, or use Sql.stream or 'hypha sql -o csv'");
                }
            }
        };
        SqlReport report = stream(text, Arrays.asList(parameters), result);
        return new SqlResult(result.columns, result.rows, report);
    }

    private static long sizeOf(@Nullable Object value) {
        return OBJECT_BYTES
                + switch (value) {
                    case String text -> text.length();
                    case byte[] bytes -> bytes.length;
                    case Collection<?> values ->
                        values.stream().mapToLong(DuckDbSql::sizeOf).sum();
                    case Map<?, ?> map -> sizeOf(map.keySet()) + sizeOf(map.values());
                    case null, default -> 0;
                };
    }

    @Override
    public SqlReport stream(String text, List<? extends @Nullable Object> parameters, RowReceiver receiver)
            throws InterruptedException {
        return new QueryAttempts(engines, terms, text, Parameters.of(parameters), receiver).run();
    }

    private Sql changing(Consumer<Terms> change) {
        return new DuckDbSql(engines, terms.with(change));
    }

    private static Duration positive(Duration time) {
        if (!time.isPositive()) {
            throw new IllegalArgumentException("the time must be more than zero, was " + time);
        }
        return time;
    }

    @Override
    public Sql strict() {
        return changing(it -> it.strict = true);
    }

    @Override
    public Sql within(Duration time) {
        return changing(it -> it.within = positive(time));
    }

    @Override
    public Sql waiting(Duration time) {
        return changing(it -> it.patience = positive(time));
    }

    @Override
    public Sql limitedTo(long rows) {
        if (rows < 1) {
            throw new IllegalArgumentException("the limit must be at least 1 row, was " + rows);
        }
        return changing(it -> it.rowsMax = rows);
    }

    @Override
    public Sql onBehalfOf(Requester user) {
        return changing(it -> it.user = Optional.of(user));
    }

    @Override
    public Sql with(FileTable files) {
        return changing(it -> it.files.put(files.name(), files));
    }

    @Override
    public Sql with(Table<?> table) {
        return changing(it -> it.states = it.states.with(table));
    }

    @Override
    public Sql reporting(Consumer<Progress> listener) {
        return changing(it -> it.progress = listener);
    }
}
