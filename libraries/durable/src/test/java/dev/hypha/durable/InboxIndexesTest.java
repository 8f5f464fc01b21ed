package dev.hypha.durable;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.durable.internal.StoreReader;
import dev.hypha.durable.internal.store.Schema;
import dev.hypha.local.LocalRuntime;
import java.sql.Connection;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The tables of earlier releases get the indexes of messages when that is possible, and work until then.
@Tag("process")
@Timeout(180)
class InboxIndexesTest extends WithWorkers {
    private static final String PRESENT =
            "pg_indexes WHERE schemaname = current_schema() AND indexname IN ('$waits_topics', '$waits_groups')";

    @Test
    void aTableThatIsInUseGetsThemAtALaterStart() throws Exception {
        database = TestDatabase.postgres();
        database.open().close();
        assertEquals(2, database.count(PRESENT));
        database.sql("DROP INDEX $waits_topics, $waits_groups");
        try (Warnings log = new Warnings();
                Connection connection = database.source().getConnection()) {
            connection.setAutoCommit(false);
            TestDatabase.sql(connection, "LOCK TABLE $waits IN ROW EXCLUSIVE MODE");
            start();
            durable.sendOrStart("account", "book", "first", 5, BankCalls.account(0));
            assertEquals(Optional.of(7L), durable.ask("account", "book", "second", 2, Long.class, FOR_EVER));
            List.of("HYP-DUR-038", "hypha_durable_waits_topics", "hypha durable schema")
                    .forEach(part -> assertHas(log.text(), part));
        }
        assertEquals(0, database.count(PRESENT));
        runtime.close();
        database.open().close();
        assertEquals(2, database.count(PRESENT));
    }

    @Test
    void aReaderAddsNothing() throws Exception {
        database = TestDatabase.postgres();
        String tables = "pg_class WHERE relnamespace = current_schema()::regnamespace";
        read();
        assertEquals(0, database.count(tables));

        database.open().close();
        database.sql("DROP INDEX $waits_topics, $waits_groups");
        database.sql("ALTER TABLE $notices REPLICA IDENTITY DEFAULT");
        read();
        assertEquals(0, database.count(PRESENT));
        assertEquals(1, database.count(tables + " AND relname = '$notices' AND relreplident = 'd'"));
    }

    private void read() {
        try (LocalRuntime local = LocalRuntime.start();
                StoreReader reader = new StoreReader(DurableOptions.of(database.keys()))) {
            assertEquals(
                    List.of(),
                    reader.operatorOn(local, () -> {}).list(CallQuery.ALL).calls());
        }
    }

    @Test
    void theScriptForTheOwnerAddsThem() throws Exception {
        database = TestDatabase.postgres();
        database.open().close();
        database.sql("DROP INDEX $waits_topics, $waits_groups");
        database.sql(Schema.script(List.of()));
        assertEquals(2, database.count(PRESENT));
    }
}
