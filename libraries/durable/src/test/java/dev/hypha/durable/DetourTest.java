package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.repeatable;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.RetryPolicy;
import dev.hypha.TaskContext;
import dev.hypha.testkit.internal.Fixtures;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What an attempt does instead of a failed branch is checked like all else.
@Timeout(180)
class DetourTest extends WithWorkers {
    private static final Path FIXTURE = Path.of("src/test/resources/schema-1/detour-1.sql");

    /// Writes the fixture into a folder.
    public static void main(String[] arguments) throws Exception {
        DetourTest test = new DetourTest();
        test.database = TestDatabase.sqlite(Fixtures.scratch().resolve("calls.db"));
        test.runUntilGo(() -> months(2, false));
        test.killAndDump(Path.of(arguments[0]).resolve(FIXTURE.getFileName()));
        System.exit(0);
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

    @Test
    void aStoredDetourBlocksToo() throws Exception {
        restore(FIXTURE);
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
