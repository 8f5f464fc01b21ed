package dev.hypha.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.durable.internal.store.DurableStore;
import dev.hypha.durable.internal.store.UnreadMessages;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The notes of false markers and of reported signals are read as they were first stored.
@Timeout(180)
class NotesFormatTest extends WithWorkers {
    /// Writes the fixtures into a folder.
    public static void main(String[] arguments) throws Exception {
        RowFixtures.write(arguments[0], "notes", NotesFormatTest::new, NotesFormatTest::write);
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

    static List<Path> fixtures() throws IOException {
        return RowFixtures.ofSqlite("notes");
    }

    static List<Path> postgresFixtures() throws IOException {
        return RowFixtures.ofPostgres("notes");
    }

    @ParameterizedTest
    @MethodSource("postgresFixtures")
    @Tag("process")
    void aStoredFalseAnswerShowsWithoutARunOnPostgres(Path fixture) throws Exception {
        aStoredFalseAnswerShowsWithoutARun(fixture);
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void aStoredFalseAnswerShowsWithoutARun(Path fixture) throws Exception {
        restore(fixture);
        scripts.define("order", NotesFormatTest::marked);
        start();
        assertEquals(
                1,
                timeline("order").stream().filter("marker early false"::equals).count());
        assertBothAnswersShowOnce();
    }

    @ParameterizedTest
    @MethodSource("postgresFixtures")
    @Tag("process")
    void signalsThatWereReportedAreNotReportedAgainOnPostgres(Path fixture) throws Exception {
        signalsThatWereReportedAreNotReportedAgain(fixture);
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void signalsThatWereReportedAreNotReportedAgain(Path fixture) throws Exception {
        restore(fixture);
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
