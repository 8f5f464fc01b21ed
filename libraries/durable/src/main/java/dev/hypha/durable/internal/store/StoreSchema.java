package dev.hypha.durable.internal.store;

import dev.hypha.spi.internal.NodeLog;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import org.slf4j.Logger;

/// Finds the schema of a store in PostgreSQL. Statements name it, because the connections of one application may have
/// different search paths, as with a schema for each tenant.
final class StoreSchema {
    private static final Logger LOG = NodeLog.of(StoreSchema.class);

    private static final String ON_PATH = """
            SELECT schemaname FROM pg_catalog.pg_tables
            WHERE tablename = 'hypha_durable_meta' AND schemaname = ANY(current_schemas(false))
            ORDER BY array_position(current_schemas(false), schemaname)
            """;

    private StoreSchema() {}

    /// The chosen schema, or else the first of the search path that has the tables, or else the one for new tables.
    static PostgresDialect find(Connection connection, Optional<String> chosen) throws SQLException {
        Sql sql = new Sql(connection, PostgresDialect.INSTANCE);
        Optional<String> onPath = sql.texts(ON_PATH).stream().findFirst();
        if (chosen.isPresent()) {
            PostgresDialect dialect = PostgresDialect.in(chosen);
            if (onPath.isPresent() && !dialect.hasTables(sql)) {
                LOG.warn(
                        "HYP-DUR-011 durable.schema names '{}', where a new store begins, but the schema '{}' has one already, whose calls do not run here. To keep them, remove the key, or move the tables",
                        chosen.get(),
                        onPath.get());
            }
            return dialect;
        }
        Optional<String> found = onPath.isPresent()
                ? onPath
                : sql.first("SELECT current_schema() WHERE current_schema() IS NOT NULL", row -> row.getString(1));
        return PostgresDialect.in(found.filter(name -> !name.contains("'"))); // some statements have it within quotes
    }
}
