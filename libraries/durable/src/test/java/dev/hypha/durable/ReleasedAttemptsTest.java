package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.once;
import static java.time.Duration.ofDays;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.CallFailedException;
import dev.hypha.testkit.internal.Fixtures;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The answers that a release has stored for only one attempt of a parent keep their meaning.
@Timeout(180)
class ReleasedAttemptsTest extends WithWorkers {
    private static final Instant BEGIN = Instant.parse("2060-01-01T00:00:00Z");

    /// Writes the fixtures into a folder.
    public static void main(String[] arguments) throws Exception {
        new ReleasedAttemptsTest()
                .write(
                        TestDatabase.sqlite(Fixtures.scratch().resolve("calls.db")),
                        Path.of(arguments[0], "attempts-sqlite.sql"));
        new ReleasedAttemptsTest().write(TestDatabase.postgres(), Path.of(arguments[0], "attempts-postgres.sql"));
        System.exit(0);
    }

    private static String closing() throws InterruptedException {
        try {
            return Durable.current().submit("export", once("export")).join();
        } catch (CallFailedException e) {
            step("tell");
            throw e;
        }
    }

    private static String polling() throws InterruptedException {
        Submitted<String> late = Durable.current().step("late", once("late"), Start.after(ofDays(1)));
        return late.outcome(Duration.ZERO) + " " + late.join();
    }

    private void write(TestDatabase empty, Path file) throws Exception {
        database = empty;
        waitingBytes = 0;
        setClock(BEGIN);
        start();
        failAlways("export");
        submitParent("closing", ReleasedAttemptsTest::closing).outcome();
        submitParent("polling", ReleasedAttemptsTest::polling);
        awaitRest("polling", "/late'");
        killAndDump(file);
    }

    static List<Path> fixtures() throws IOException {
        return Fixtures.named("attempts-sqlite.sql");
    }

    static List<Path> postgresFixtures() throws IOException {
        return Fixtures.named("attempts-postgres.sql");
    }

    @ParameterizedTest
    @MethodSource("postgresFixtures")
    @Tag("process")
    void provisionalAndEscapedAnswersKeepTheirMeaningOnPostgres(Path fixture) throws Exception {
        provisionalAndEscapedAnswersKeepTheirMeaning(fixture);
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void provisionalAndEscapedAnswersKeepTheirMeaning(Path fixture) throws Exception {
        restore(fixture);
        setClock(BEGIN.plus(ofDays(2)));
        scripts.define("closing", ReleasedAttemptsTest::closing);
        scripts.define("polling", ReleasedAttemptsTest::polling);
        start();

        durable.operator().retry("export");
        durable.operator().forceRetry("closing");

        assertEquals("export done", join("closing"));
        assertEquals("Optional.empty late done", join("polling"));
    }
}
