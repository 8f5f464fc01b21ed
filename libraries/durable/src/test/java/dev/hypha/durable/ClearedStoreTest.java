package dev.hypha.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests of applications empty or drop all tables between their cases.
@Timeout(180)
class ClearedStoreTest extends WithWorkers {
    private List<String> tables() throws SQLException {
        return database.sql(
                database.isSqlite()
                        ? "SELECT name FROM sqlite_master WHERE type = 'table' AND name LIKE 'hypha%'"
                        : "SELECT tablename FROM pg_tables WHERE schemaname = current_schema()");
    }

    private void clear(String verb) throws SQLException {
        for (String table : tables()) {
            database.sql(verb + " " + table);
        }
    }

    @Test
    void emptyTablesAreANewStoreAtAStart() throws Exception {
        start();
        passTurn();
        runtime.close();
        clear("DELETE FROM");

        start();

        assertEquals("one done", durable.submit("one", ScriptsCalls.once("one")).join());
    }

    @ParameterizedTest
    @ValueSource(strings = {"DELETE FROM", "DROP TABLE"})
    void aSubmissionRenewsTheStoreOfANodeThatRuns(String verb) throws Exception {
        start(0, _ -> {});
        durable.submit("one", ScriptsCalls.once("before"));
        clear(verb);
        if (verb.equals("DROP TABLE") && !database.isSqlite()) {
            database.sql("DROP SEQUENCE $tokens");
        }

        durable.limit("one", Limit.running(1));
        durable.schedule("yearly", Cron.of("@yearly", ZoneOffset.UTC), ScriptsCalls.once("yearly"));
        durable.submit("one", ScriptsCalls.once("after"));

        start();
        assertEquals("after done", join("one"));
    }

    @Test
    void aTransactionRenewsItToo() throws Exception {
        start(0, _ -> {});
        durable.submit("one", ScriptsCalls.once("before"));
        clear("DELETE FROM");

        try (Connection connection = database.source().getConnection()) {
            connection.setAutoCommit(false);
            durable.in(connection).submit("one", ScriptsCalls.once("after"));
            connection.commit();
        }

        start();
        assertEquals("after done", join("one"));
    }

    @Test
    void oneWithCallsLeftIsDamaged() throws Exception {
        start(0, _ -> {});
        durable.submit("one", ScriptsCalls.once("one"));
        database.sql("DELETE FROM $meta");

        assertRefused("HYP-DUR-009", () -> durable.submit("two", ScriptsCalls.once("two")));
    }
}
