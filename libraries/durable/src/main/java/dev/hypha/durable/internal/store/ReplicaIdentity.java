package dev.hypha.durable.internal.store;

import dev.hypha.durable.DurableException;
import dev.hypha.spi.internal.NodeLog;
import java.sql.SQLException;
import java.util.List;
import org.slf4j.Logger;

/// Lets PostgreSQL replicate the tables that have no key. It would refuse to change their rows as soon as a publication
/// covers them, as that of Debezium covers all tables.
///
/// This is no new version of the [Schema], so earlier releases still share the store.
final class ReplicaIdentity {
    private static final Logger LOG = NodeLog.of(ReplicaIdentity.class);

    private ReplicaIdentity() {}

    static void addToNewTables(Sql sql) throws SQLException {
        for (String table : lacking(sql)) {
            add(sql, table);
        }
    }

    /// Other workers may be running, so it locks one table at a time, and does not wait long.
    static void addToExistingTables(Database database) {
        for (String table : database.read(ReplicaIdentity::lacking)) {
            try {
                database.transaction(sql -> {
                    sql.update("SET LOCAL lock_timeout = '500ms'");
                    return add(sql, table);
                });
            } catch (DurableException e) {
                LOG.info(
                        "{} gets its replica identity at a later start: {}",
                        table,
                        NodeLog.oneLine(String.valueOf(e.getMessage())));
            }
        }
    }

    /// Only the owner of a table may change it.
    private static List<String> lacking(Sql sql) throws SQLException {
        if (!(sql.dialect() instanceof PostgresDialect)) {
            return List.of();
        }
        return sql.texts("""
                SELECT relname FROM pg_catalog.pg_class
                WHERE oid IN (to_regclass('$meta'), to_regclass('$notices'), to_regclass('$pokes'), to_regclass('$starts'))
                    AND relreplident = 'd' AND pg_has_role(relowner, 'USAGE')""");
    }

    private static int add(Sql sql, String table) throws SQLException {
        return sql.update("ALTER TABLE " + table.replace("hypha_durable_", "$") + " REPLICA IDENTITY FULL");
    }
}
