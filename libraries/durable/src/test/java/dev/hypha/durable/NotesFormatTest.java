package dev.hypha.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.durable.internal.store.DurableStore;
import dev.hypha.durable.internal.store.UnreadMessages;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.Fixtures;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The notes of false markers and of reported signals are read as they were first stored.
@Timeout(180)
class NotesFormatTest extends WithWorkers {
    private static final Path FIXTURE = Path.of("src/test/resources/schema-1/notes-1.sql");

    /// Writes the fixture into a folder.
    public static void main(String[] arguments) throws Exception {
        new NotesFormatTest().write(Path.of(arguments[0]).resolve(FIXTURE.getFileName()));
        System.exit(0);
    }

    private static String marked() throws InterruptedException {
        Durable own = Durable.current();
        return own.patched("early") + " " + step("bill") + signal("pay") + own.patched("late") + signal("go");
    }

    private void markWhileItWaits() {
        start();
        submitParent("order", () -> step("bill") + signal("pay"));
        awaitRest("order", "'pay'");
        runtime.close();
        scripts.define("order", NotesFormatTest::marked);
        start();
        durable.signal("order", "pay", ", ");
        awaitRest("order", "'go'");
    }

    private void write(Path file) throws Exception {
        database = TestDatabase.sqlite(Fixtures.scratch().resolve("calls.db"));
        waitingBytes = 0;
        setClock(Instant.parse("2060-01-01T00:00:00Z"));
        markWhileItWaits();
        submitParent("unread", () -> signal("go"));
        durable.signal("unread", "aproved", "");
        durable.signal("unread", "go", "");
        Await.until(() -> database.count("$waits WHERE kind = 'unread signals'") == 1);
        killAndDump(file);
    }

    private void assertBothAnswersShowOnce() throws InterruptedException {
        durable.signal("order", "go", "!");
        assertEquals("false bill done, true!", join("order"));
        assertEquals(
                List.of("marker early false", "marker late recorded"),
                timeline("order").stream().filter(it -> it.startsWith("marker")).toList());
    }

    @Test
    void theTimelineShowsFalseAnswers() throws Exception {
        markWhileItWaits();
        deploy();
        assertBothAnswersShowOnce();
    }

    @Test
    void aStoredFalseAnswerShowsWithoutARun() throws Exception {
        restore(FIXTURE);
        scripts.define("order", NotesFormatTest::marked);
        start();
        assertEquals(
                1,
                timeline("order").stream().filter("marker early false"::equals).count());
        assertBothAnswersShowOnce();
    }

    @Test
    void signalsThatWereReportedAreNotReportedAgain() throws Exception {
        restore(FIXTURE);
        try (DurableStore store = database.open()) {
            long[] ended = {store.queries().row("unread").orElseThrow().seq()};
            assertEquals(List.of(), store.unreadMessages().claim(ended));
            database.sql("DELETE FROM $waits WHERE kind = 'unread signals'");
            assertEquals(
                    List.of(new UnreadMessages.Unread("unread", true, 1, "aproved")),
                    store.unreadMessages().claim(ended));
        }
    }
}
