package dev.hypha.sql.duckdb.internal.child;

import dev.hypha.sql.SqlException;
import dev.hypha.sql.duckdb.internal.child.Frames.Kind;
import dev.hypha.sql.internal.Values;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.function.BiConsumer;
import org.duckdb.DuckDBAppender;
import org.duckdb.DuckDBConnection;
import org.duckdb.DuckDBDriver;
import org.duckdb.DuckDBPreparedStatement;
import org.duckdb.QueryProgress;
import org.jspecify.annotations.Nullable;

/// The database of the current query. Only [#percentDone] may be called by another thread.
final class Database {
    private static final int BATCH_BYTES = 1 << 16;

    /// All that the driver says of an error that comes while it streams rows. The statement then runs once more,
    /// without a result, to get the real one.
    private static final String LOST_ERROR = "Invalid result set";

    private static final String WITHOUT_RESULT = "EXPLAIN ANALYZE ";

    private final Properties settings = new Properties();
    private final BiConsumer<Kind, List<? extends @Nullable Object>> replies;
    private @Nullable DuckDBConnection connection;
    private volatile @Nullable DuckDBPreparedStatement running;

    Database(Path spill, long memoryBytes, long diskBytes, BiConsumer<Kind, List<? extends @Nullable Object>> replies) {
        this.replies = replies;
        settings.putAll(Map.of(
                "autoinstall_known_extensions", "false",
                "autoload_known_extensions", "false",
                "allow_community_extensions", "false",
                "memory_limit", memoryBytes + "B",
                "temp_directory", spill.toString(),
                "max_temp_directory_size", diskBytes + "B",
                "jdbc_stream_results", "true"));
    }

    /// Opens a new database, so that a query finds nothing of the one before. A query binds its files several times,
    /// and reads them once: only their footers are worth a cache. The rewrite of `count(distinct)` stores all
    /// input rows, which a budget of memory sends to the disk.
    void reset() throws SQLException {
        if (connection != null) {
            connection.close();
        }
        connection = (DuckDBConnection) new DuckDBDriver().connect("jdbc:duckdb:", settings);
        try (Statement statement = connection.createStatement()) {
            statement.execute("""
                    SET TimeZone = 'UTC'; SET errors_as_json = true; SET allow_persistent_secrets = false;
                    SET enable_progress_bar_print = false; SET enable_progress_bar = true;
                    SET parquet_metadata_cache = true; SET enable_external_file_cache = false;
                    SET disabled_optimizers = 'distinct_aggregate_rewrite'""");
        }
    }

    private DuckDBConnection connection() {
        return Objects.requireNonNull(connection);
    }

    /// Runs a statement, and sends its columns and rows.
    ///
    /// @return whether it has more rows than the limit
    boolean run(String sql, List<@Nullable Object> parameters, long rowsMax) throws SQLException, IOException {
        try {
            return stream(sql, parameters, rowsMax);
        } catch (SQLException e) {
            if (String.valueOf(e.getMessage()).endsWith(LOST_ERROR)) {
                findError(sql, parameters);
            }
            throw e;
        }
    }

    private void findError(String sql, List<@Nullable Object> parameters) throws SQLException {
        try (DuckDBPreparedStatement statement = prepare(WITHOUT_RESULT + sql, parameters)) {
            statement.execute();
        } catch (SQLException e) {
            throw new Errors.Shifted(e, WITHOUT_RESULT.length());
        }
    }

    private DuckDBPreparedStatement prepare(String sql, List<@Nullable Object> parameters) throws SQLException {
        DuckDBPreparedStatement statement =
                (DuckDBPreparedStatement) connection().prepareStatement(sql);
        for (int each = 0; each < parameters.size(); each++) {
            statement.setObject(each + 1, JdbcValues.parameter(parameters.get(each), connection()));
        }
        return statement;
    }

    private boolean stream(String sql, List<@Nullable Object> parameters, long rowsMax)
            throws SQLException, IOException {
        try (DuckDBPreparedStatement statement = prepare(sql, parameters)) {
            running = statement;
            if (!statement.execute()) {
                replies.accept(Kind.ROWS, List.of(Values.bytesOf(List.of(statement.getLargeUpdateCount()))));
                return false;
            }
            try (ResultSet rows = statement.getResultSet()) {
                return send(rows, rowsMax);
            }
        } finally {
            running = null;
        }
    }

    private boolean send(ResultSet rows, long rowsMax) throws SQLException, IOException {
        ResultSetMetaData result = rows.getMetaData();
        List<String> names = new ArrayList<>();
        List<String> types = new ArrayList<>();
        for (int column = 1; column <= result.getColumnCount(); column++) {
            names.add(result.getColumnLabel(column));
            types.add(result.getColumnTypeName(column));
        }
        replies.accept(Kind.COLUMNS, List.of(names, types));
        ByteArrayOutputStream batch = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(batch);
        @Nullable Object[] values = new @Nullable Object[names.size()];
        boolean more = rows.next();
        for (long sent = 0; more && sent < rowsMax; sent++, more = rows.next()) {
            for (int column = 0; column < values.length; column++) {
                values[column] = JdbcValues.plain(rows.getObject(column + 1));
            }
            Values.write(out, Arrays.asList(values));
            if (batch.size() > Frames.BYTES_MAX) {
                throw SqlException.Kind.TOO_LARGE.because(
                        "a row takes more than " + (Frames.BYTES_MAX >> 20) + " MiB; select a part of its values");
            } else if (batch.size() >= BATCH_BYTES) {
                replies.accept(Kind.ROWS, List.of(batch.toByteArray()));
                batch.reset();
            }
        }
        replies.accept(Kind.ROWS, List.of(batch.toByteArray()));
        return more;
    }

    /// Appends each row as often as its number says. The table has one more column than the rows, so that rows
    /// without values count too.
    void append(String table, byte[] counted) throws SQLException {
        ByteBuffer in = ByteBuffer.wrap(counted);
        try (DuckDBAppender appender = connection().createAppender(DuckDBConnection.DEFAULT_SCHEMA, table)) {
            while (in.hasRemaining()) {
                long count = in.getLong();
                List<@Nullable Object> values = Values.readList(in);
                for (long each = 0; each < count; each++) {
                    appender.beginRow().appendNull();
                    for (Object value : values) {
                        append(appender, value);
                    }
                    appender.endRow();
                }
            }
        }
    }

    private static void append(DuckDBAppender appender, @Nullable Object value) throws SQLException {
        switch (value) {
            case null -> appender.appendNull();
            case String text -> appender.append(text);
            case Long number -> appender.append(number);
            case Double number -> appender.append(number);
            case Boolean flag -> appender.append(flag);
            case Instant time -> appender.append(time.atOffset(ZoneOffset.UTC));
            case List<?> list -> appender.append(list);
            default ->
                throw new IllegalArgumentException(
                        "no table of state has a " + value.getClass().getName());
        }
    }

    /// How far the running statement is; 0 if DuckDB cannot say.
    long percentDone() {
        @Nullable DuckDBPreparedStatement statement = running;
        try {
            @Nullable QueryProgress progress = statement == null ? null : statement.getQueryProgress();
            return progress == null ? 0 : Math.clamp((long) progress.getPercentage(), 0, 100);
        } catch (SQLException e) { // it has just ended
            return 0;
        }
    }
}
