package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.repeatable;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.RetryPolicy;
import dev.hypha.TaskContext;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// What an attempt does instead of a failed branch is checked like all else.
@Timeout(180)
class DetourTest extends WithWorkers {
    /// Writes the fixtures into a folder.
    public static void main(String[] arguments) throws Exception {
        RowFixtures.write(arguments[0], "detour", DetourTest::new, DetourTest::write);
        System.exit(0);
    }

    private void write(Path file) throws Exception {
        setClock(Instant.parse("2060-01-01T00:00:00Z"));
        runUntilGo(() -> months(2, false));
        killAndDump(file);
    }

    private static void failOnceAfter(String step) throws InterruptedException {
        if (TaskContext.current().attempt() == 1) {
            step(step);
            throw new IllegalStateException("once");
        }
    }

    private static String months(int count, boolean takesMessages) throws InterruptedException {
        Durable own = Durable.current();
        failOnceAfter("alert");
        for (int i = 0; i < count; i++) {
            var _ = takesMessages ? own.receive("booking " + i, "book", Integer.class, FOR_EVER) : step("bill " + i);
        }
        return count == 1 ? own.continueAsNew(repeatable("next")) : signal("go");
    }

    private void runUntilGo(Callable<String> code) {
        start();
        scripts.define("id", code);
        var _ = durable.submit("id", repeatable("id").retrying(RetryPolicy.upTo(2)));
        durable.send("id", "book", "a", 100);
        durable.send("id", "book", "b", 20);
        awaitRest("id", "'go'");
    }

    private void release(Callable<String> code) {
        runtime.close();
        scripts.define("id", code);
        start();
        durable.signal("id", "go", "");
    }

    @ParameterizedTest
    @CsvSource({"true, without the message 'b' of 'book'", "false, before the step 'bill 1'"})
    void aShorterLoopIsBlocked(boolean takesMessages, String reason) {
        runUntilGo(() -> months(2, takesMessages));
        release(() -> months(1, takesMessages));
        awaitReason("id", reason);
    }

    static List<Path> fixtures() throws IOException {
        return RowFixtures.ofSqlite("detour");
    }

    static List<Path> postgresFixtures() throws IOException {
        return RowFixtures.ofPostgres("detour");
    }

    @ParameterizedTest
    @MethodSource("postgresFixtures")
    @Tag("process")
    void aStoredDetourBlocksTooOnPostgres(Path fixture) throws Exception {
        aStoredDetourBlocksToo(fixture);
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void aStoredDetourBlocksToo(Path fixture) throws Exception {
        restore(fixture);
        scripts.define("id", () -> months(1, false));
        start();
        durable.signal("id", "go", "");
        awaitReason("id", "before the step 'bill 1'");
    }

    @Test
    void stepsAfterWhichTheAttemptComesBackAreNoDetour() throws Exception {
        runUntilGo(() -> {
            if (TaskContext.current().attempt() == 2) {
                String _ = step("early") + step("early too");
            }
            step("bill");
            failOnceAfter("alert");
            return signal("go");
        });
        assertEquals(1, database.count("$waits WHERE kind = 'detour' AND name = 'signal go'"));
        assertEquals(0, database.count("$waits WHERE kind = 'detour' AND name LIKE 'step %'"));
    }
}
