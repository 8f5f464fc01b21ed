package dev.hypha.durable.internal.store;

import java.sql.SQLException;

/// Runs statements within a transaction that Hypha has begun, so that several parts of the store commit together.
final class Enclosed extends Database {
    private final Sql sql;

    Enclosed(String name, Sql sql) {
        super(name);
        this.sql = sql;
    }

    @Override
    <T> T runOnce(Mode mode, Work<T> work) {
        try {
            return work.run(sql);
        } catch (SQLException e) {
            throw SqlErrors.of(name(), e); // only the whole transaction can be repeated
        }
    }

    @Override
    public void close() {}
}
