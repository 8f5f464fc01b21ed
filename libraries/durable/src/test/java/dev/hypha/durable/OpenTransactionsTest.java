package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.once;
import static dev.hypha.durable.ScriptsCalls.repeatable;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.Await;
import java.sql.Connection;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A row that an application's transaction has locked delays only its own call.
@Tag("process")
@Timeout(180)
class OpenTransactionsTest extends WithWorkers {
    @Override
    TestDatabase newDatabase() throws Exception {
        return TestDatabase.postgres();
    }

    @Test
    void otherCallsRunWhileSignalsAndCancelsAreNotCommitted() throws Exception {
        start();
        scripts.define(
                "invoice",
                () -> Durable.current().await("paid", String.class, ofDays(1)).orElse("unpaid"));
        IntStream.range(0, 24)
                .forEach(i -> durable.submit("i" + i, repeatable("invoice"), Start.after(ofHours(i % 2))));
        CountDownLatch running = hold("running");
        durable.submit("running", once("running"));
        awaitStarts("running", 1);
        Await.until(() -> durable.operator().counts().calls().get(CallState.WAITING) == 12);
        try (Connection connection = database.source().getConnection()) {
            connection.setAutoCommit(false);
            IntStream.range(0, 24).forEach(i -> durable.in(connection).signal("i" + i, "paid", "yes"));
            assertTrue(durable.in(connection).cancel("running"));
            running.countDown();
            advance(ofDays(2));
            awaitStarts("invoice", 24);
            passTurn();
            assertEquals(1, database.count("$outcomes"));
            connection.commit();
        }
        assertEquals("running done", join("running"));
        for (int i = 0; i < 24; i++) {
            assertEquals("yes", join("i" + i));
        }
    }

    @Test
    void aConflictOfSnapshotsSaysToRepeatTheTransaction() throws Exception {
        start();
        try (Connection connection = database.source().getConnection()) {
            connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            connection.setAutoCommit(false);
            durable.in(connection).submit("first", once("first"));
            durable.submit("both", once("both"));
            assertHas(
                    assertRefused("HYP-DUR-002", () -> durable.in(connection).submit("both", once("both"))),
                    "run the whole transaction again");
        }
    }
}
