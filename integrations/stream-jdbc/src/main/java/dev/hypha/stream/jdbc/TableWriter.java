package dev.hypha.stream.jdbc;

import dev.hypha.stream.spi.RefusedResultsException;
import dev.hypha.stream.spi.Sink;
import dev.hypha.stream.spi.TransactionalSink;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/// Writes the results of one lane over one connection. Each call is one transaction. After a failure the caller closes
/// the writer, which rolls that transaction back.
final class TableWriter<T> implements Sink.Writer<T>, TransactionalSink.Transactions<T> {
    private static final int STATEMENT_CHARS = 1 << 18;

    /// One search names at most this many rows, because each costs several statements.
    private static final int REFUSED_MAX = 1000;

    /// A frozen worker must not keep its locks, and a confirmed commit must outlast a crash of the server.
    private static final String SETTINGS = """
            SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
            SET LOCAL statement_timeout = :millis;
            SET LOCAL idle_in_transaction_session_timeout = :millis;
            SELECT set_config('synchronous_commit', 'on', true) WHERE current_setting('synchronous_commit') = 'off'
            """;

    private final Target target;
    private final Connection connection;
    private final RowMapping<T> mapping;
    private final PreparedStatement insert;
    private final Marker marker;

    private TableWriter(Target target, Connection connection, Sink.Context<T> context) throws SQLException {
        Table table = Table.describe(connection, target);
        this.target = target;
        this.connection = connection;
        this.mapping = new RowMapping<>(target, table, context.type());
        this.insert = connection.prepareStatement(mapping.statement());
        this.marker = new Marker(connection, table.schema() + ".hypha_stream_markers", context.lane());
    }

    static <T> TableWriter<T> open(Target target, Sink.Context<T> context, boolean hasMarker) throws IOException {
        try {
            Connection connection = target.database().settings().connect();
            try {
                TableWriter<T> writer = new TableWriter<>(target, connection, context);
                writer.prepare(hasMarker);
                return writer;
            } catch (SQLException | RuntimeException e) {
                connection.close();
                throw e;
            }
        } catch (SQLException e) {
            throw SqlFailures.passing(target, e);
        }
    }

    /// Tries the statement without rows, so that a missing right or index shows before the first result.
    private void prepare(boolean hasMarker) throws SQLException {
        connection.setAutoCommit(false);
        begin();
        send("");
        connection.rollback();
        if (hasMarker) {
            begin();
            marker.prepare();
            connection.commit();
        }
    }

    @Override
    public void write(Iterable<T> results) throws IOException, InterruptedException {
        try {
            begin();
            insert(results);
            connection.commit();
        } catch (SQLException e) {
            throw SqlFailures.passing(target, e);
        }
    }

    @Override
    public long published() throws IOException {
        try {
            begin();
            long number = marker.read();
            connection.rollback();
            return number;
        } catch (SQLException e) {
            throw SqlFailures.passing(target, e);
        }
    }

    @Override
    public void publish(long number, Iterable<T> results) throws IOException, InterruptedException {
        try {
            begin();
            if (marker.raise(number)) {
                insert(results);
            }
            connection.commit();
        } catch (SQLException e) {
            throw SqlFailures.passing(target, e);
        }
    }

    private void begin() throws SQLException {
        try (Statement settings = connection.createStatement()) {
            settings.execute(SETTINGS.replace(
                    ":millis", Long.toString(target.database().timeout.toMillis())));
        }
    }

    private void insert(Iterable<T> results) throws SQLException, InterruptedException {
        try {
            for (Iterator<T> rest = results.iterator(); rest.hasNext(); ) {
                send(String.join(",", nextRows(rest)));
            }
        } catch (SQLException e) {
            Map<Long, String> refused = SqlFailures.isOfRow(e) ? findRefused(results) : Map.of();
            if (refused.isEmpty()) {
                throw e;
            }
            throw new RefusedResultsException(refused);
        }
    }

    /// The rows of one statement.
    private List<String> nextRows(Iterator<T> rest) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        List<String> rows = new ArrayList<>();
        for (long chars = 0;
                rest.hasNext() && chars < STATEMENT_CHARS;
                chars += rows.getLast().length()) {
            rows.add(mapping.row(rest.next()));
        }
        return rows;
    }

    /// The server does not say which row it refuses, so this tries parts in a transaction that it takes back.
    private Map<Long, String> findRefused(Iterable<T> results) throws SQLException, InterruptedException {
        Map<Long, String> refused = new HashMap<>();
        connection.rollback();
        begin();
        long first = 0;
        for (Iterator<T> rest = results.iterator(); rest.hasNext() && refused.size() < REFUSED_MAX; ) {
            List<String> rows = nextRows(rest);
            bisect(rows, first, refused);
            first += rows.size();
        }
        connection.rollback();
        return refused;
    }

    private void bisect(List<String> rows, long first, Map<Long, String> refused) throws SQLException {
        if (refused.size() >= REFUSED_MAX) {
            return;
        }
        Savepoint before = connection.setSavepoint();
        try {
            send(String.join(",", rows));
            connection.releaseSavepoint(before);
        } catch (SQLException e) {
            if (!SqlFailures.isOfRow(e)) {
                throw e;
            }
            connection.rollback(before);
            connection.releaseSavepoint(before);
            if (rows.size() == 1) {
                refused.put(first, SqlFailures.withRemedy(target, e));
            } else {
                int half = rows.size() / 2;
                bisect(rows.subList(0, half), first, refused);
                bisect(rows.subList(half, rows.size()), first + half, refused);
            }
        }
    }

    private void send(CharSequence rows) throws SQLException {
        insert.setString(1, "[" + rows + "]");
        insert.executeUpdate();
    }

    @Override
    public void close() throws IOException {
        try {
            connection.close();
        } catch (SQLException e) {
            throw new IOException("the connection to " + target.database() + " cannot be closed", e);
        }
    }
}
