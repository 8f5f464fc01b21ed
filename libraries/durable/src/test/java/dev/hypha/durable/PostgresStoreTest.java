package dev.hypha.durable;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.durable.internal.store.DurableStore;
import java.sql.Connection;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("process")
class PostgresStoreTest extends DurableStoreContract {
    @Override
    TestDatabase newDatabase() throws Exception {
        return TestDatabase.postgres();
    }

    @Test
    void aSubmissionWhoseAnswerIsDroppedIsStoredOnce() throws Exception {
        try (ReplyDropper proxy = new ReplyDropper(database);
                DurableStore through = proxy.database().open()) {
            proxy.dropRepliesTo("dropped", 2);
            long seq = through.submissions().submit(call("dropped", Start.NOW)).seq();
            assertEquals(2, proxy.dropped());
            assertEquals(seq, submit("dropped"));
        }
        assertEquals(List.of("dropped"), ids(claim(9)));
    }

    @Test
    void aTransactionThatCommitsLateIsNotPassedOver() throws Exception {
        try (Connection connection = database.source().getConnection()) {
            connection.setAutoCommit(false);
            DurableStore.joining(connection, store.id()).submissions().submit(call("late", Start.NOW));
            submit("early");
            assertEquals(List.of("early"), ids(claim(9)));
            connection.commit();
        }
        assertEquals(List.of("late"), ids(claim(9)));
    }

    @Test
    void aDatabaseThatIsReadOnlyOrFullSaysSo() throws Exception {
        try (DurableStore reading = TestDatabase.postgres(
                        database.keys().get("durable.url") + "&options=-c%20default_transaction_read_only=on")
                .open()) {
            String message = WithWorkers.assertRefused(
                    "HYP-DUR-002", () -> reading.submissions().submit(call("a", Start.NOW)));
            assertHas(message, "is read-only");
        }
        database.refuseWritesAsFull();
        assertHas(WithWorkers.assertRefused("HYP-DUR-002", () -> submit("a")), "is full");
    }
}
