package dev.hypha.durable.internal.store;

import dev.hypha.durable.DurableException;
import dev.hypha.spi.internal.NodeLog;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/// The indexes that keep the cost of a message independent of the size of its inbox.
///
/// They are no new version of the [Schema]: the database also keeps them up to date for earlier releases, and every
/// statement is right without them. Each has an expression in its condition, so that only the statements which repeat
/// it can use the index. PostgreSQL would otherwise take it for the primary key while the table is small.
final class InboxIndexes {
    private static final Logger LOG = NodeLog.of(InboxIndexes.class);

    /// The topic of a message.
    static final String TOPIC = "substr(name, 1, {position}(name, {newline}) - 1)";

    /// The rows that are indexed by [#TOPIC] and `expires`.
    static final String IS_UNREAD = "kind = 'message' AND state = 'open' AND " + TOPIC + " IS NOT NULL";

    /// Divides the rows that are indexed by `expires`: a signal or a message has `arrived`, until a message is `taken`.
    /// A reply that was given is `asked` or `unasked`.
    static final String GROUP = """
            (CASE WHEN kind = 'message' AND state = 'taken' THEN 'taken'
                WHEN kind = 'message' OR (kind = 'signal came' AND value IS NULL) THEN 'arrived'
                WHEN kind = 'reply' AND value IS NOT NULL AND state = 'asked' THEN 'asked'
                WHEN kind = 'reply' AND value IS NOT NULL THEN 'unasked' END)""";

    static final List<Index> ALL = List.of(
            new Index("$waits_topics", "(seq, " + TOPIC + ", expires) WHERE " + IS_UNREAD),
            new Index("$waits_groups", "(seq, " + GROUP + ", expires) WHERE " + GROUP + " IS NOT NULL"));

    private InboxIndexes() {}

    record Index(String name, String definition) {
        String statement() {
            return "CREATE INDEX IF NOT EXISTS " + name + " ON $waits " + definition;
        }
    }

    static void addToNewTables(Sql sql) throws SQLException {
        for (Index each : ALL) {
            sql.update(each.statement());
        }
    }

    /// Other workers cannot write while PostgreSQL builds an index, so it gives up soon.
    static void addToExistingTables(Database database) {
        List<Index> lacking = database.read(InboxIndexes::lacking);
        try {
            for (Index each : lacking) {
                var _ = database.transaction(sql -> {
                    if (sql.dialect() instanceof PostgresDialect) {
                        sql.update("SET LOCAL lock_timeout = '500ms'");
                        sql.update("SET LOCAL statement_timeout = '3s'");
                    }
                    sql.dialect().excludeOthers(sql);
                    return sql.update(each.statement());
                });
            }
        } catch (DurableException e) {
            LOG.warn(
                    "HYP-DUR-038 {} lacks the index {}, so messages are slow while thousands wait for one workflow. Let the owner of the tables run the output of 'hypha durable schema'. This node could not add it: {}",
                    database.name(),
                    lacking.stream()
                            .map(each -> PostgresDialect.INSTANCE.expand(each.name()))
                            .collect(Collectors.joining(" and ")),
                    NodeLog.oneLine(String.valueOf(e.getMessage())));
        }
    }

    private static List<Index> lacking(Sql sql) throws SQLException {
        List<String> present = sql.dialect().indexesOfWaits(sql);
        return ALL.stream()
                .filter(each -> !present.contains(sql.dialect().expand(each.name())))
                .toList();
    }
}
