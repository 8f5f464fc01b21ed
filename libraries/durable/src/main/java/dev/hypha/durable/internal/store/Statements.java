package dev.hypha.durable.internal.store;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// The prepared statements of one connection, which closes those that are kept. Used by one thread at a time.
///
/// SQLite takes longer to compile most statements than to run them, and its driver keeps none.
final class Statements {
    private final Connection connection;
    private final int keptMax;
    private final SequencedMap<String, PreparedStatement> idle = new LinkedHashMap<>();

    /// Must close the result that it opens: an open one holds its transaction.
    interface Use<T> {
        T of(PreparedStatement statement) throws SQLException;
    }

    Statements(Connection connection, int keptMax) {
        this.connection = connection;
        this.keptMax = keptMax;
    }

    /// A statement that has failed is not kept.
    <T> T use(String text, Use<T> use) throws SQLException {
        @Nullable PreparedStatement kept = idle.remove(text);
        PreparedStatement statement = kept != null ? kept : connection.prepareStatement(text);
        if (keptMax == 0) {
            try (statement) {
                return use.of(statement);
            }
        }
        T result;
        try {
            result = use.of(statement);
            statement.clearParameters();
        } catch (SQLException | RuntimeException | Error e) {
            try (statement) {
                throw e;
            }
        }
        keep(text, statement);
        return result;
    }

    private void keep(String text, PreparedStatement statement) throws SQLException {
        @Nullable PreparedStatement ofInnerUse = idle.put(text, statement);
        if (ofInnerUse != null) {
            ofInnerUse.close();
        } else if (idle.size() > keptMax) {
            idle.pollFirstEntry().getValue().close();
        }
    }
}
