package dev.hypha.durable;

import static java.time.Duration.ofHours;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Code without a marker has gone on behind it. A retry after that blocks only code that differs from the failed one.
@Timeout(180)
class DroppedMarkerTest extends WithWorkers {
    private static final Instant BEGIN = Instant.parse("2060-01-01T00:00:00Z");

    private final AtomicBoolean isBroken = new AtomicBoolean(true);

    /// Writes the fixtures into a folder.
    public static void main(String[] arguments) throws Exception {
        RowFixtures.write(arguments[0], "dropped-marker", DroppedMarkerTest::new, DroppedMarkerTest::write);
        System.exit(0);
    }

    private void write(Path file) throws Exception {
        setClock(BEGIN);
        failAfterRollback(true);
        killAndDump(file);
    }

    private String order(boolean hasMarker) throws InterruptedException {
        if (hasMarker) {
            var _ = Durable.current().patched("bank");
        }
        String _ = signal("first") + signal("second");
        if (isBroken.getAndSet(false)) {
            step("alert");
            throw new IllegalStateException("broken");
        }
        return step("ship");
    }

    private void release(boolean hasMarker) {
        runtime.close();
        scripts.define("id", () -> order(hasMarker));
        start();
    }

    private void failAfterRollback(boolean isMarkerBack) {
        start();
        var _ = submitParent("id", () -> order(true));
        awaitRest("id", "'first'");
        release(false);
        durable.signal("id", "first", "");
        awaitRest("id", "'second'");
        release(isMarkerBack);
        durable.signal("id", "second", "");
        awaitState("id", CallState.FAILED);
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, true", "false, true", "true, false"})
    void onlyTheFailedCodeMayTakeAnotherWay(boolean failedWithMarker, boolean retriedWithMarker) throws Exception {
        failAfterRollback(failedWithMarker);
        release(retriedWithMarker);
        durable.operator().retry("id");
        if (failedWithMarker == retriedWithMarker) {
            assertEquals("ship done", join("id"));
        } else {
            awaitReason("id", "the step 'alert', where this code has the step 'ship'");
        }
    }

    static List<Path> fixtures() throws IOException {
        return RowFixtures.ofSqlite("dropped-marker");
    }

    static List<Path> postgresFixtures() throws IOException {
        return RowFixtures.ofPostgres("dropped-marker");
    }

    @ParameterizedTest
    @MethodSource("postgresFixtures")
    @Tag("process")
    void theStoredNotesSayWhichCodeHasFailedOnPostgres(Path fixture) throws Exception {
        theStoredNotesSayWhichCodeHasFailed(fixture);
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void theStoredNotesSayWhichCodeHasFailed(Path fixture) throws Exception {
        restore(fixture);
        setClock(BEGIN.plus(ofHours(1)));
        isBroken.set(false);
        scripts.define("id", () -> order(false));
        start();
        durable.operator().retry("id");
        awaitReason("id", "is blocked");

        release(true);
        assertEquals("ship done", join("id"));
    }
}
