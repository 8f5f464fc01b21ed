package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.repeatable;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.time.Duration.ZERO;
import static java.time.Duration.ofHours;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.durable.internal.data.Json;
import dev.hypha.durable.internal.store.Replies;
import dev.hypha.durable.internal.store.SqlDump;
import dev.hypha.testkit.internal.Fixtures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The times of arrivals, the askers of replies and the indexes of messages are read as they were first stored.
@Timeout(180)
class InboxFormatTest extends WithWorkers {
    private static final Instant BEGIN = Instant.parse("2060-01-01T00:00:00Z");

    /// Writes the fixtures into a folder.
    public static void main(String[] arguments) throws Exception {
        RowFixtures.write(arguments[0], "inbox", InboxFormatTest::new, InboxFormatTest::write);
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

    static List<Path> fixtures() throws IOException {
        return RowFixtures.ofSqlite("inbox");
    }

    static List<Path> postgresFixtures() throws IOException {
        return RowFixtures.ofPostgres("inbox");
    }

    @ParameterizedTest
    @MethodSource("postgresFixtures")
    @Tag("process")
    void eachRowKeepsItsMeaningOnPostgres(Path fixture) throws Exception {
        eachRowKeepsItsMeaning(fixture);
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void eachRowKeepsItsMeaning(Path fixture) throws Exception {
        restore(fixture);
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

    static List<Path> releasedFixtures() throws IOException {
        return Fixtures.named("inbox-sqlite.sql");
    }

    @ParameterizedTest
    @MethodSource("postgresFixtures")
    @Tag("process")
    void theStoredIndexesAreThoseOfANewStoreOnPostgres(Path fixture) throws Exception {
        database = TestDatabase.postgres();
        assertSameIndexes(fixture);
    }

    /// A worker keeps any index that has the right name, so one with another definition needs another name.
    @ParameterizedTest
    @MethodSource("releasedFixtures")
    void theStoredIndexesAreThoseOfANewStore(Path fixture) throws Exception {
        assertSameIndexes(fixture);
    }

    private void assertSameIndexes(Path fixture) throws Exception {
        List<String> stored = Files.readAllLines(fixture).stream()
                .filter(line -> line.startsWith("CREATE INDEX hypha_durable_waits_"))
                .toList();
        assertHas(stored.toString(), "hypha_durable_waits_groups", "hypha_durable_waits_topics");

        database.open().close();
        try (Connection connection = database.source().getConnection()) {
            assertEquals(stored, SqlDump.indexesOfWaits(connection));
        }
    }

    @Test
    void onlyTheReplyOfADeadLetterHasAnotherField() {
        assertEquals("{\"answer\":null}", Json.write(new Replies.Reply(Optional.empty())));
        assertEquals(new Replies.Reply(Optional.empty()), Json.read("{\"answer\":null}", Replies.Reply.class));
        assertTrue(Json.read("{\"answer\":null,\"deadLetter\":true}", Replies.Reply.class)
                .deadLetter());
    }
}
