package dev.hypha.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.testkit.internal.Fixtures;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Code without a marker has gone on behind it. A retry after that blocks only code that differs from the failed one.
@Timeout(180)
class DroppedMarkerTest extends WithWorkers {
    private static final Path FIXTURE = Path.of("src/test/resources/schema-1/dropped-marker-1.sql");

    private final AtomicBoolean isBroken = new AtomicBoolean(true);

    /// Writes the fixture into a folder.
    public static void main(String[] arguments) throws Exception {
        DroppedMarkerTest test = new DroppedMarkerTest();
        test.database = TestDatabase.sqlite(Fixtures.scratch().resolve("calls.db"));
        test.failAfterRollback(true);
        test.killAndDump(Path.of(arguments[0]).resolve(FIXTURE.getFileName()));
        System.exit(0);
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

    @Test
    void theStoredNotesSayWhichCodeHasFailed() throws Exception {
        restore(FIXTURE);
        isBroken.set(false);
        scripts.define("id", () -> order(false));
        start();
        durable.operator().retry("id");
        awaitReason("id", "is blocked");

        release(true);
        assertEquals("ship done", join("id"));
    }
}
