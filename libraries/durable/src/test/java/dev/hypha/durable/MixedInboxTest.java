package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.repeatable;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.local.LocalRuntime;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A worker of the fifth release keeps the order, the successors and the replies that today's nodes have arranged.
@Tag("process")
@Timeout(300)
class MixedInboxTest extends WithWorkers {
    /// Runs a worker until it is terminated.
    static final class Released {
        private Released() {}

        public static void main(String[] keys) throws InterruptedException {
            Scripts scripts = new Scripts();
            scripts.define("invoice", InboxTest::invoice);
            scripts.define("transfer", RepliesTest::transfer);
            ReleasedJvm.work(keys, LocalRuntime.builder().functions(new BankCatalogue()), scripts, _ -> {});
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itRunsAllThatFollowsTheSending(boolean onPostgres) throws Exception {
        database = onPostgres ? TestDatabase.postgres() : database;
        start();
        durable.submit("account", BankCalls.account(1_000), Start.after(ofHours(1)));
        submitParent("transfer", RepliesTest::transfer);
        durable.submit("cancelled", BankCalls.account(7));
        awaitRest("transfer", "awaits the reply");
        awaitRest("cancelled", "'booking 0'");
        durable.operator().pause("*");
        runtime.close();
        try (ChildJvm released = ReleasedJvm.start("21c5e9d", Released.class, database)) {
            start(0, _ -> {});
            Await.until(() -> !durable.operator().counts().workers().isEmpty());
            InboxTest.sendInvoice(durable, database);
            assertTrue(durable.cancel("cancelled"));
            assertTrue(durable.sendOrStart("cancelled", "book", "first", 500, BankCalls.account(0)));
            durable.operator().pause(repeatable("").function().name());
            durable.operator().resume("*");
            advance(ofHours(1));
            assertEquals(Optional.of(501L), durable.ask("cancelled", "book", "second", 1, Long.class, FOR_EVER));

            Await.until(() -> database.count(RepliesTest.DEBIT + " AND value IS NOT NULL") == 1);
            RepliesTest.tidy(database); // as each worker of today does every few seconds
            advance(ofMinutes(15));
            RepliesTest.bookMany(durable, "a");
            durable.operator().resume(repeatable("").function().name());
            assertEquals("left 900", join("transfer"));
            assertEquals("0123", join("invoice"));
            released.terminateAndWait();
        }
    }
}
