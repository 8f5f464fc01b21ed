package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.once;
import static dev.hypha.durable.ScriptsCalls.repeatable;
import static java.time.Duration.ZERO;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.Await;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Which call gets a message, and in which order.
@Timeout(180)
class InboxTest extends WithWorkers {
    /// Leaves a message as the last one of a long burst is left: its place is ahead of the clock.
    static void endBurst(Durable durable, TestDatabase database, String id, String topic) throws SQLException {
        durable.send(id, topic, "last of a burst", "0");
        database.sql("UPDATE $waits SET expires = expires + " + ofHours(5).toMillis()
                + " WHERE kind = 'message' AND name LIKE '%last of a burst'");
    }

    static String invoice() throws InterruptedException {
        Durable own = Durable.current();
        List<String> read = new ArrayList<>();
        while (true) {
            Event first = own.awaitFirst(
                            "next " + read.size(),
                            FOR_EVER,
                            Event.signal("complete"),
                            Event.message("discount"),
                            Event.message("line"))
                    .orElseThrow();
            if (first.kind() == Event.Kind.SIGNAL) {
                return String.join("", read);
            }
            read.add(own.receive("read " + read.size(), first.name(), String.class, FOR_EVER)
                    .orElseThrow());
        }
    }

    static void sendInvoice(Durable durable, TestDatabase database) throws SQLException {
        durable.submit("invoice", repeatable("invoice"), Start.after(ofHours(1)));
        endBurst(durable, database, "invoice", "line");
        durable.send("invoice", "line", "z", "1");
        durable.send("invoice", "discount", "y", "2");
        durable.send("invoice", "line", "x", "3");
        durable.signal("invoice", "complete", true);
        durable.send("invoice", "discount", "w", "late");
    }

    @Test
    void messagesOfAllTopicsAndSignalsKeepOneOrder() throws Exception {
        start();
        scripts.define("invoice", InboxTest::invoice);
        sendInvoice(durable, database);
        advance(ofHours(1));
        assertEquals("0123", join("invoice"));
    }

    @Test
    void whatFollowsABurstCountsFromWhenItWasSent() throws Exception {
        start();
        scripts.define("former", () -> durable.continueAsNew(repeatable("order")));
        scripts.define("order", () -> {
            durable.step("pack", once("pack")).join();
            return durable.awaitFirst("a", ZERO, Event.step("pack"), Event.signal("stop"))
                            .orElseThrow() + ", "
                    + durable.awaitFirst("b", ZERO, Event.step("pack"), Event.message("item"))
                            .orElseThrow() + ", "
                    + durable.receive("c", "item", String.class, ZERO).orElseThrow();
        });
        durable.submit("order", repeatable("former"), Start.after(ofHours(1)));
        endBurst(durable, database, "order", "other");
        durable.signal("order", "stop", true);
        durable.send("order", "item", "1", "tea");
        advance(ofHours(1));
        assertEquals("signal 'stop', message 'item', tea", join("order"));
    }

    @Test
    void aMessageThatFollowsACancelGoesToTheSuccessor() throws Exception {
        Submitted<Long> first = cancelWhileItCannotRun();
        assertFalse(durable.send("account", "book", "plain", 1));
        assertTrue(durable.sendOrStart("account", "book", "second", 500, BankCalls.account(0)));
        assertTrue(durable.send("account", "book", "third", 20));
        durable.operator().resume("*");

        assertEquals(Optional.of(523L), durable.ask("account", "book", "fourth", 3, Long.class, FOR_EVER));
        assertEquals(CallState.CANCELLED, first.status().state());
    }

    private Submitted<Long> cancelWhileItCannotRun() throws Exception {
        start();
        durable.submit("account", BankCalls.account(7));
        awaitRest("account", "'booking 0'");
        durable.operator().pause("*");
        deploy();
        Await.until(() -> database.count("$leases") == 1); // without a worker, the cancel would end it at once
        Submitted<Long> first = durable.find("account", Long.class).orElseThrow();
        assertTrue(first.cancel());
        assertFalse(first.status().state().hasEnded());
        return first;
    }

    @Test
    void aCancelledCallThatIsRetriedGetsTheMessagesOfItsSuccessor() throws Exception {
        start();
        CountDownLatch undone = hold("undo");
        submitParent("basket", () -> {
            durable.compensate("undo", once("undo"));
            return durable.receive("item", "item", String.class, FOR_EVER).orElseThrow();
        });
        awaitRest("basket", "'item'");
        durable.cancel("basket");
        assertTrue(durable.sendOrStart("basket", "item", "1", "tea", repeatable("successor")));
        awaitStarts("undo", 1);
        durable.operator().forceRetry("basket");
        undone.countDown();
        advance(ofMinutes(1));

        assertEquals("tea", join("basket"));
        Await.until(() -> database.count("$waits WHERE kind = 'successor'") == 0);
        assertEquals(0, scripts.starts("successor"));
    }
}
