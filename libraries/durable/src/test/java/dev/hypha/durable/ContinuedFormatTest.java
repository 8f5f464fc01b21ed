package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.once;
import static dev.hypha.durable.ScriptsCalls.repeatable;
import static java.time.Duration.ofHours;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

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

/// Carried compensations, a kept refusal, a checkpoint's position and an unasked marker are read as first stored.
@Timeout(180)
class ContinuedFormatTest extends WithWorkers {
    private static final Instant BEGIN = Instant.parse("2060-01-01T00:00:00Z");

    /// Writes the fixtures into a folder.
    public static void main(String[] arguments) throws Exception {
        RowFixtures.write(arguments[0], "continued", ContinuedFormatTest::new, ContinuedFormatTest::write);
        System.exit(0);
    }

    private void write(Path file) throws Exception {
        waitingBytes = 0;
        setClock(BEGIN);
        start();
        submitParent("rental", () -> {
            durable.compensate("machine", once("free the machine"));
            durable.compensate("disk", once("free the disk"));
            return durable.continueAsNew(repeatable("next").on(ContinuedTest.NOWHERE));
        });
        scripts.define("track", () -> {
            TaskContext.current().checkpoint(new Scripts.Position(1));
            return step("scan") + signal("go");
        });
        submitParent("delivery", () -> {
            durable.refuseCancel();
            return durable.continueAsNew(repeatable("track"));
        });
        awaitRest("delivery", "'go'");
        Await.until(() -> database.count("$waits WHERE kind = 'continued'") == 2);
        submitParent("order", () -> ReplayCheckTest.paying("bank"));
        awaitRest("order", "'pay'");
        scripts.define("order", () -> signal("pay") + step("old bank") + signal("go"));
        durable.signal("order", "pay", "");
        awaitRest("order", "'go'");
        killAndDump(file);
    }

    static List<Path> fixtures() throws IOException {
        return RowFixtures.ofSqlite("continued");
    }

    static List<Path> postgresFixtures() throws IOException {
        return RowFixtures.ofPostgres("continued");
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
        settings = DurableOptions::strictReplay; // these histories do not show that their code has changed
        start();
        assertTrue(durable.operator().forceCancel("rental"));
        awaitStarts("free the machine", 1);
        assertEquals(List.of("free the disk", "free the machine"), scripts.starts());

        assertFalse(durable.cancel("delivery"));
        scripts.define("track", () -> durable.continueAsNew(repeatable("next")));
        durable.signal("delivery", "go", "");
        awaitReason("delivery", "continues as new before the step 'scan'");

        scripts.define("order", () -> ReplayCheckTest.paying("bank"));
        durable.signal("order", "go", "");
        awaitReason("order", "code without the marker 'bank'");
    }
}
