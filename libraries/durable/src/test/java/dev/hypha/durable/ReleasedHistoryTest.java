package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.once;
import static dev.hypha.durable.ScriptsCalls.repeatable;
import static java.time.Duration.ofHours;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.TaskContext;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.Fixtures;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Histories, markers, replies, remembered keys, successors and held keys are read as a release has stored them.
@Timeout(180)
class ReleasedHistoryTest extends WithWorkers {
    private static final Instant BEGIN = Instant.parse("2060-01-01T00:00:00Z");
    private static final Start KEYED = Start.NOW.limitedBy("tenant", "acme");

    /// Writes the fixtures into a folder.
    public static void main(String[] arguments) throws Exception {
        new ReleasedHistoryTest()
                .write(
                        TestDatabase.sqlite(Fixtures.scratch().resolve("calls.db")),
                        Path.of(arguments[0], "history-sqlite.sql"));
        new ReleasedHistoryTest().write(TestDatabase.postgres(), Path.of(arguments[0], "history-postgres.sql"));
        System.exit(0);
    }

    private void define() {
        scripts.define("old", () -> {
            durable.nextMessage("first", "item", String.class, FOR_EVER)
                    .orElseThrow()
                    .reply("thanks");
            durable.publish("items", 1);
            return durable.continueAsNew(repeatable("new"));
        });
        scripts.define("new", () -> durable.patched("fee") + " " + durable.closeInbox() + " " + signal("go"));
        scripts.define(
                "successor",
                () -> durable.receive("first", "item", String.class, FOR_EVER).orElseThrow());
        scripts.define(
                "asker",
                () -> durable.ask("basket", "item", "1", "tea", String.class, FOR_EVER)
                                .orElseThrow()
                        + signal("go"));
        scripts.define("saga", () -> {
            TaskContext.current().checkpoint(new Scripts.Position(1));
            durable.compensate("drop", once("drop"));
            durable.compensate("refund", once("refund"));
            durable.withdrawCompensation("refund");
            return signal("go");
        });
    }

    private void write(TestDatabase empty, Path file) throws Exception {
        database = empty;
        waitingBytes = 0;
        setClock(BEGIN);
        define();
        start();
        durable.limit("tenant", Limit.running(1));
        durable.operator().pause("test.once");
        durable.submit("basket", repeatable("old"));
        durable.submit("asker", repeatable("asker"));
        durable.submit("saga", repeatable("saga"), KEYED);
        List.of("basket", "asker", "saga").forEach(id -> awaitRest(id, "'go'"));
        durable.sendOrStart("basket", "item", "2", "milk", repeatable("successor"));
        durable.send("saga", "item", "1", "late");
        durable.cancel("saga");
        Await.until(() -> database.count("$waits WHERE kind = 'unread'") == 1);
        killAndDump(file);
    }

    static List<Path> fixtures() throws IOException {
        return Fixtures.named("history-sqlite.sql");
    }

    static List<Path> postgresFixtures() throws IOException {
        return Fixtures.named("history-postgres.sql");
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
        setClock(BEGIN.plus(ofHours(1)));
        define();
        start();
        String answers = "SELECT name FROM $waits WHERE kind = 'answer' ORDER BY name";
        List<String> stored = database.sql(answers);
        assertEquals(Optional.of(1), durable.query("basket", "items", Integer.class));
        assertEquals(Optional.of("thanks"), durable.ask("basket", "item", "1", "tea", String.class, FOR_EVER));
        assertTrue(durable.send("basket", "item", "3", "rice"));
        assertTrue(timeline("basket").contains("message item/3 deferred"));
        Submitted<String> basket = durable.submit("basket", repeatable("old"));
        List.of("basket", "asker").forEach(id -> durable.signal(id, "go", "!"));
        assertEquals("true true !", basket.join());
        assertEquals("thanks!", join("asker"));
        awaitStarts("successor", 1);
        assertEquals("milk", join("basket"));
        assertEquals(stored, database.sql(answers));

        durable.submit("next", once("next"), KEYED);
        awaitReason("next", "until its compensations have run");
        durable.operator().resume("test.once");
        join("next");
        assertEquals(
                List.of(
                        "compensation refund withdrawn",
                        "signal go cancelled",
                        "message item/1 unread",
                        "cancel  recorded",
                        "compensation drop succeeded"),
                timeline("saga"));
    }
}
