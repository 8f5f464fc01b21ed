package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.repeatable;
import static java.time.Duration.ofMinutes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.Trial;
import java.sql.Connection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Both ways of the guides to keep state for each key count each change once, through kills.
@Tag("trial")
@Tag("large")
class KeyedStateTest extends WithWorkers {
    @Test
    void durableAccountsCountEachMessageOnce() throws Exception {
        int accounts = Trial.size(1, 100);
        int messages = 200;
        int piece = 20;
        start();
        for (int sent = piece; sent <= messages; sent += piece) {
            for (int number = sent - piece + 1; number <= sent; number++) {
                sendToAll(accounts, number);
            }
            waitingBytes = sent % 60 == 0 ? 0 : Long.MAX_VALUE;
            crashAndRestart();
            sendToAll(accounts, sent);
            sendToAll(accounts, sent / 2);
            for (int i = 0; i < accounts; i++) {
                assertEquals(
                        Optional.of(sent * (sent + 1L) / 2),
                        durable.ask("a" + i, "book", "look " + sent, 0, Long.class, ofMinutes(2)),
                        () -> durable.operator()
                                .list(CallQuery.ALL.in(CallState.FAILED))
                                .toString());
            }
            // A message has seven rows, and an account continues as new after 50.
            assertTrue(database.count("$waits") <= accounts * 400L);
            assertEquals(accounts, database.count("$calls"));
        }
    }

    private void sendToAll(int accounts, int number) {
        for (int i = 0; i < accounts; i++) {
            assertTrue(durable.sendOrStart("a" + i, "book", "m" + number, number, BankCalls.account(0)));
        }
    }

    @Test
    void durableTotalsCountEachCallOnce() throws Exception {
        int additions = Trial.size(20, 2_000);
        database.sql("CREATE TABLE totals (name text PRIMARY KEY, total bigint, token bigint, last_call text)");
        Semaphore written = new Semaphore(0);
        scripts.define("add", () -> {
            try (Connection connection = database.source().getConnection()) {
                Bank.add(connection, "ann", 1);
            }
            if (scripts.starts("add") % (additions / 5 + 1) == 0) {
                written.release();
                new CountDownLatch(1).await(); // the kill comes between the write and the outcome
            }
            return "";
        });
        start();
        durable.limit("total", Limit.running(1));
        for (int i = 0; i <= additions + 1; i++) {
            durable.submit(
                    "add " + i, repeatable(i <= additions ? "add" : "last"), Start.NOW.limitedBy("total", "ann"));
        }
        for (int kill = 0; kill < 5; kill++) {
            written.acquire();
            crashAndRestart();
        }
        awaitStarts("last", 1);
        assertEquals(additions + 6, scripts.starts("add"));
        assertEquals(List.of(String.valueOf(additions + 1)), database.sql("SELECT total FROM totals"));

        database.sql("UPDATE totals SET total = 0, token = token + 1000000"); // as if later runs had written
        durable.submit("overtaken", repeatable("add")).join();
        assertEquals(List.of("0"), database.sql("SELECT total FROM totals"));
    }
}
