package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.repeatable;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.time.Duration.ZERO;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.durable.internal.store.DurableStore;
import dev.hypha.testkit.internal.Await;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Who asks gets the reply, or learns why none has come.
@Timeout(180)
class RepliesTest extends WithWorkers {
    static final String DEBIT = "$waits WHERE kind = 'reply' AND name LIKE '%debit'";

    static String transfer() throws InterruptedException {
        return "left "
                + Durable.current()
                        .ask("account", "book", "debit", -100, Long.class, ofDays(9))
                        .orElseThrow();
    }

    /// Lets the account continue as new, with more newer replies than it keeps.
    static void bookMany(Durable durable, String prefix) throws InterruptedException {
        for (int i = 0; i < 50; i++) {
            durable.send("account", "book", prefix + i, 0);
        }
        assertTrue(
                durable.ask("account", "book", prefix, 0, Long.class, FOR_EVER).isPresent());
    }

    static void tidy(TestDatabase database) {
        try (DurableStore store = database.open()) {
            store.upkeep().tidy();
        }
    }

    private long holds() throws SQLException {
        tidy(database);
        return database.count("$waits WHERE kind = 'asker'");
    }

    @Test
    void aReplyStaysUntilAllWorkflowsThatHaveAskedHaveSucceeded() throws Exception {
        start();
        durable.submit("account", BankCalls.account(1_000), Start.after(ofHours(1)));
        submitParent("transfer", RepliesTest::transfer);
        submitParent("again", () -> {
            durable.ask("account", "book", "debit", -100, Long.class, ZERO);
            return signal("go") + transfer();
        });
        awaitRest("transfer", "awaits the reply");
        awaitRest("again", "'go'");
        durable.operator().pause("test.repeatable");
        deploy();
        advance(ofHours(1));
        Await.until(() -> database.count(DEBIT + " AND value IS NOT NULL") == 1);
        advance(ofMinutes(15));
        bookMany(durable, "a");
        durable.operator().resume("test.repeatable");
        assertEquals("left 900", join("transfer"));
        assertEquals(1, holds());

        advance(ofMinutes(15));
        bookMany(durable, "b");
        durable.signal("again", "go", "still ");
        assertEquals("still left 900", join("again"));
        assertEquals(0, holds());
        advance(ofMinutes(15));
        bookMany(durable, "c");
        assertEquals(0, database.count(DEBIT));
    }

    @Test
    void aWorkflowThatNeverEndsHoldsRepliesOnlyForItsNextRun() throws Exception {
        start();
        durable.submit("account", BankCalls.account(1_000));
        scripts.define("second", () -> signal("a") + durable.continueAsNew(repeatable("third")));
        scripts.define("third", () -> signal("b"));
        submitParent("first", () -> transfer() + durable.continueAsNew(repeatable("second")));
        awaitRest("first", "'a'");
        assertEquals(1, holds());
        durable.signal("first", "a", "");
        awaitRest("first", "'b'");
        assertEquals(0, holds());
    }

    @Test
    void aDeadLetterHoldsItsReplyUntilItIsDeleted() throws Exception {
        start();
        durable.submit("account", BankCalls.account(1_000));
        submitParent("transfer", () -> {
            throw new IllegalStateException(transfer());
        });
        awaitState("transfer", CallState.FAILED);
        assertEquals(1, holds());
        durable.operator().delete("transfer");
        assertEquals(0, holds());
    }

    private AtomicBoolean startBrokenShop() {
        start();
        AtomicBoolean isBroken = new AtomicBoolean(true);
        submitParent("shop", () -> {
            Message<String> order = durable.nextMessage("order", "order", String.class, FOR_EVER)
                    .orElseThrow();
            if (isBroken.get()) {
                throw new IllegalStateException("no stock");
            }
            order.reply("sent");
            return "";
        });
        durable.send("shop", "order", "1", "tea");
        awaitState("shop", CallState.FAILED);
        return isBroken;
    }

    private String order() throws InterruptedException {
        return durable.ask("shop", "order", "1", "tea", String.class, ofDays(1)).orElse("no reply");
    }

    @Test
    void theAskerOfADeadLetterGetsAnErrorWhenItsTimeIsOver() throws Exception {
        AtomicBoolean isBroken = startBrokenShop();
        assertHas(
                assertRefused(Message.DEAD_LETTER, () -> durable.ask("shop", "order", "1", "tea", String.class, ZERO)),
                "'shop' is a dead letter");
        submitParent("customer", this::order);
        awaitRest("customer", "awaits the reply");
        advance(ofDays(2));
        assertHas(failureOf("customer").message(), Message.DEAD_LETTER);

        isBroken.set(false);
        durable.operator().retry("shop");
        durable.operator().retry("customer");
        assertEquals("sent", join("customer"));
        assertEquals(Optional.of("sent"), durable.ask("shop", "order", "1", "tea", String.class, ZERO));
    }

    @Test
    void aDeadLetterThatIsRetriedInTimeStillReplies() throws Exception {
        AtomicBoolean isBroken = startBrokenShop();
        submitParent("customer", this::order);
        awaitRest("customer", "awaits the reply");
        isBroken.set(false);
        durable.operator().retry("shop");
        assertEquals("sent", join("customer"));
    }
}
