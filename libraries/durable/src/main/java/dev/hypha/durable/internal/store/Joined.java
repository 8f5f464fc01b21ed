package dev.hypha.durable.internal.store;

import dev.hypha.durable.internal.data.Errors;
import java.sql.Connection;
import java.sql.SQLException;

/// Runs statements within the application's transaction. It repeats none, because an error ends that transaction.
final class Joined extends Database {
    private final Connection connection;

    Joined(Connection connection) {
        super("the database of the application's connection");
        this.connection = connection;
    }

    @Override
    <T> T run(Mode mode, boolean repeatable, Work<T> work) {
        try {
            return runOnce(mode, work);
        } catch (SQLException e) {
            if ("42P01".equals(e.getSQLState())
                    || String.valueOf(e.getMessage()).contains("no such table")) {
                throw Errors.otherStore(name() + " has no tables of durable calls");
            }
            throw SqlErrors.of(name(), e);
        }
    }

    @Override
    <T> T runOnce(Mode mode, Work<T> work) throws SQLException {
        return Dialect.of(connection).joining(connection, !mode.isTransaction(), work);
    }

    @Override
    public void close() {}
}
