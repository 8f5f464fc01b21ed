package dev.hypha.durable.internal.store;

import dev.hypha.durable.internal.data.Errors;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/// Runs statements within the application's transaction. It repeats none, because an error ends that transaction.
final class Joined extends Database {
    private final Connection connection;
    private final Optional<String> schema;

    Joined(Connection connection, Optional<String> schema) {
        super("the database of the application's connection");
        this.connection = connection;
        this.schema = schema;
    }

    @Override
    <T> T run(Mode mode, boolean repeatable, Work<T> work) {
        try {
            return runOnce(mode, work);
        } catch (SQLException e) {
            if (SqlErrors.isOfMissingTable(e)) {
                throw Errors.otherStore(
                        name()
                                + " has no tables of durable calls (if a tool has dropped them, keep it from them with durable.schema)");
            } else if (SqlErrors.isReadOnly(e)) {
                throw Errors.readOnlyTransaction(e);
            }
            throw SqlErrors.of(name(), e);
        }
    }

    @Override
    <T> T runOnce(Mode mode, Work<T> work) throws SQLException {
        return Dialect.of(connection, schema).joining(connection, !mode.isTransaction(), work);
    }

    @Override
    public void close() {}
}
