package dev.hypha.durable.internal.store;

import dev.hypha.durable.internal.data.Errors;
import java.sql.Connection;
import java.sql.SQLException;

/// Runs statements within the application's transaction.
final class Joined {
    static final String NAME = "the database of the application's connection";

    private Joined() {}

    /// @param single whether PostgreSQL needs only one writing statement
    static <T> T run(Connection connection, boolean single, Database.Work<T> work) {
        try {
            return Dialect.of(connection).joining(connection, single, work);
        } catch (SQLException e) {
            if ("42P01".equals(e.getSQLState())
                    || String.valueOf(e.getMessage()).contains("no such table")) {
                throw Errors.otherStore(NAME + " has no tables of durable calls");
            }
            throw SqlErrors.of(NAME, e);
        }
    }
}
