package dev.hypha.stream.jdbc;

import dev.hypha.stream.spi.Sink;
import dev.hypha.stream.spi.TransactionalSink;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Iterator;

/// Writes the results of one lane over one connection. Each call is one transaction. After a failure the caller closes
/// the writer, which rolls that transaction back.
final class TableWriter<T> implements Sink.Writer<T>, TransactionalSink.Transactions<T> {
    private static final int STATEMENT_CHARS = 1 << 18;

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
            Connection connection = target.database().connect();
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
        for (Iterator<T> rest = results.iterator(); rest.hasNext(); ) {
            StringBuilder rows = new StringBuilder(mapping.row(rest.next()));
            while (rest.hasNext() && rows.length() < STATEMENT_CHARS) {
                rows.append(',').append(mapping.row(rest.next()));
            }
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            send(rows);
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
