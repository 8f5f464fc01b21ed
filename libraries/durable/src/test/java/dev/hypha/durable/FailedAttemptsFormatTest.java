package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.repeatable;
import static java.time.Duration.ofHours;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.RetryPolicy;
import dev.hypha.TaskContext;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The list of what only a failed attempt has done is read as it was stored.
@Timeout(180)
class FailedAttemptsFormatTest extends WithWorkers {
    private static final Instant BEGIN = Instant.parse("2060-01-01T00:00:00Z");

    /// Writes the fixtures into a folder.
    public static void main(String[] arguments) throws Exception {
        RowFixtures.write(
                arguments[0], "failed-attempts", FailedAttemptsFormatTest::new, FailedAttemptsFormatTest::write);
        System.exit(0);
    }

    private static int take(String wait) throws InterruptedException {
        return Durable.current().receive(wait, "book", Integer.class, FOR_EVER).orElseThrow();
    }

    /// The first attempt takes `first`, and runs two steps. The second repeats `first`, and waits for `second`.
    private void write(Path file) throws Exception {
        setClock(BEGIN);
        start();
        scripts.define("id", () -> {
            int first = take("first");
            if (TaskContext.current().attempt() == 1) {
                String _ = step("alert") + step("ticket");
                throw new IllegalStateException("once");
            }
            return first + " " + take("second");
        });
        var _ = durable.submit("id", repeatable("id").retrying(RetryPolicy.upTo(2)));
        durable.send("id", "book", "a", 1);
        Await.until(() -> database.count("$waits WHERE kind = 'signal' AND name = 'second'") == 1);
        awaitRest("id", "'book'");
        killAndDump(file);
    }

    static List<Path> fixtures() throws IOException {
        return RowFixtures.ofSqlite("failed-attempts");
    }

    static List<Path> postgresFixtures() throws IOException {
        return RowFixtures.ofPostgres("failed-attempts");
    }

    @ParameterizedTest
    @MethodSource("postgresFixtures")
    @Tag("process")
    void theStoredListStillTellsTheAttemptsApartOnPostgres(Path fixture) throws Exception {
        theStoredListStillTellsTheAttemptsApart(fixture);
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void theStoredListStillTellsTheAttemptsApart(Path fixture) throws Exception {
        restore(fixture);
        setClock(BEGIN.plus(ofHours(1)));
        database.sql("UPDATE $queue SET waiting = NULL");
        scripts.define("id", () -> "" + take("other"));
        start();
        awaitReason("id", "goes on without the message 'a' of 'book'");

        runtime.close();
        scripts.define("id", () -> Durable.current().continueAsNew(repeatable("state " + take("first"))));
        database.sql("UPDATE $queue SET due = 0 WHERE waiting IS NOT NULL");
        start();
        assertEquals("state 1 done", join("id"));
    }
}
