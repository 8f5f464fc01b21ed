package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.repeatable;
import static java.time.Duration.ZERO;
import static java.time.Duration.ofHours;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.durable.internal.data.Json;
import dev.hypha.durable.internal.store.Replies;
import dev.hypha.testkit.internal.Fixtures;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The times of arrivals and the askers of replies are read as they were first stored.
@Timeout(180)
class InboxFormatTest extends WithWorkers {
    private static final Instant BEGIN = Instant.parse("2060-01-01T00:00:00Z");

    /// Writes the fixture into a folder.
    public static void main(String[] arguments) throws Exception {
        new InboxFormatTest().write(Path.of(arguments[0], "inbox-1.sql"));
        System.exit(0);
    }

    private void define() {
        scripts.define("transfer", () -> RepliesTest.transfer() + signal("go"));
        scripts.define(
                "order",
                () -> durable.awaitFirst("a", ZERO, Event.signal("stop")).orElseThrow() + ", "
                        + durable.receive("b", "item", String.class, ZERO).orElseThrow());
    }

    private void write(Path file) throws Exception {
        database = TestDatabase.sqlite(Fixtures.scratch().resolve("calls.db"));
        waitingBytes = 0;
        setClock(BEGIN);
        define();
        start();
        durable.submit("account", BankCalls.account(1_000));
        durable.submit("transfer", repeatable("transfer"));
        awaitRest("transfer", "'go'");
        durable.submit("order", repeatable("order"), Start.after(ofHours(1)));
        InboxTest.endBurst(durable, database, "order", "other");
        durable.signal("order", "stop", true);
        durable.send("order", "item", "1", "tea");
        killAndDump(file);
    }

    @Test
    void eachRowKeepsItsMeaning() throws Exception {
        restore(Path.of("src/test/resources/schema-1/inbox-1.sql"));
        setClock(BEGIN.plus(ofHours(2)));
        define();
        start();
        assertEquals("signal 'stop', tea", join("order"));
        RepliesTest.tidy(database);
        RepliesTest.bookMany(durable, "a");
        assertEquals(1, database.count(RepliesTest.DEBIT));

        durable.signal("transfer", "go", "!");
        assertEquals("left 900!", join("transfer"));
        RepliesTest.tidy(database);
        RepliesTest.bookMany(durable, "b");
        assertEquals(0, database.count(RepliesTest.DEBIT));
    }

    @Test
    void onlyTheReplyOfADeadLetterHasAnotherField() {
        assertEquals("{\"answer\":null}", Json.write(new Replies.Reply(Optional.empty())));
        assertEquals(new Replies.Reply(Optional.empty()), Json.read("{\"answer\":null}", Replies.Reply.class));
        assertTrue(Json.read("{\"answer\":null,\"deadLetter\":true}", Replies.Reply.class)
                .deadLetter());
    }
}
