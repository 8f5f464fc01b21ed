package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.once;
import static dev.hypha.durable.ScriptsCalls.repeatable;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.time.Duration.ZERO;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.Progress;
import dev.hypha.RetryPolicy;
import dev.hypha.TaskContext;
import dev.hypha.durable.Scripts.Position;
import dev.hypha.testkit.internal.Await;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// An attempt without progress is stopped.
///
/// A busy machine may stall any attempt, so those that must succeed have retries.
@Timeout(180)
class ProgressTimeoutTest extends WithWorkers {
    private static final Duration TIMEOUT = ofMillis(300);
    private static final Start WATCHED = Start.NOW.progressTimeout(TIMEOUT);
    private static final RetryPolicy OFTEN = new RetryPolicy(50, ZERO, ZERO);

    private static String hang() throws InterruptedException {
        new CountDownLatch(1).await();
        return "";
    }

    /// Waits until a call that begins now has exceeded a longer timeout.
    private void outlastTimeout() throws InterruptedException {
        scripts.define("later", ProgressTimeoutTest::hang);
        durable.submit("later", once("later"), Start.NOW.progressTimeout(TIMEOUT.multipliedBy(2)));
        assertEquals("HYP-DUR-037", failureOf("later").code());
    }

    @Test
    void aSilentStepIsRetriedFromItsCheckpoint() throws Exception {
        start();
        scripts.define("convert", () -> {
            TaskContext task = TaskContext.current();
            if (task.restored(Position.class).isPresent()) {
                return "from " + task.restored(Position.class).get().done();
            }
            task.checkpoint(new Position(7));
            return hang();
        });
        submitParent(
                "id",
                () -> durable.step("convert", repeatable("convert").retrying(OFTEN), WATCHED)
                        .join());
        assertEquals("from 7", join("id"));
    }

    @Test
    void theParentGetsTheFailureOfTheLastAttempt() throws Exception {
        start();
        scripts.define("convert", ProgressTimeoutTest::hang);
        submitParent("id", () -> {
            Submitted<String> step =
                    durable.step("convert", repeatable("convert").retrying(RetryPolicy.upTo(2)), WATCHED);
            return assertThrows(CallFailedException.class, step::join).getMessage();
        });
        assertHas(join("id"), "HYP-DUR-037", "no progress for 300ms", "raise its progressTimeout");
    }

    @Test
    void aCallThatIsNotIdempotentIsNotRepeated() throws Exception {
        start();
        scripts.define("id", ProgressTimeoutTest::hang);
        durable.submit("id", once("id").retrying(OFTEN), WATCHED);
        assertEquals("HYP-DUR-037", failureOf("id").code());
        assertTrue(scripts.starts("id") <= 1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void progressBeginsTheTimeAnew(boolean isCheckpoint) throws Exception {
        start();
        Consumer<TaskContext> progress =
                isCheckpoint ? task -> task.checkpoint(new Position(1)) : task -> task.report(new Progress(1, 2, ""));
        scripts.define("id", () -> {
            TaskContext task = TaskContext.current();
            long begun = System.nanoTime();
            Await.until(() -> {
                progress.accept(task);
                return task.cancellation().isRequested() || System.nanoTime() - begun > 3 * TIMEOUT.toNanos();
            });
            return "done";
        });
        durable.submit("id", repeatable("id").retrying(OFTEN), WATCHED);
        assertEquals("done", join("id"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void pollingTheStoreIsNoProgress(boolean finds) throws Exception {
        start();
        scripts.define("id", () -> {
            TaskContext task = TaskContext.current();
            Durable own = Durable.current();
            Await.until(() -> {
                var _ = finds ? own.find("never", String.class) : own.idempotencyKey();
                return task.cancellation().isRequested();
            });
            return "";
        });
        durable.submit("id", repeatable("id"), WATCHED);
        assertEquals("HYP-DUR-037", failureOf("id").code());
    }

    @Test
    void stepsThatAreNotJoinedAreProgress() throws Exception {
        start();
        scripts.define("id", () -> {
            Durable own = Durable.current();
            long begun = System.nanoTime();
            for (int i = 0; System.nanoTime() - begun < 3 * TIMEOUT.toNanos(); i++) {
                own.step("step " + i, once("step"), Start.after(ofDays(1))).cancel();
            }
            return "done";
        });
        durable.submit("id", repeatable("id").retrying(OFTEN), WATCHED);
        assertEquals("done", join("id"));
    }

    @Test
    void aWaitDoesNotCountButTheTimeAfterItDoes() throws Exception {
        start();
        scripts.define("id", () -> signal("go") + hang());
        durable.submit("id", repeatable("id").retrying(new RetryPolicy(50, ofHours(1), ofHours(1))), WATCHED);
        Await.until(() -> {
            advance(ofHours(1)); // past the pause after a stalled start
            return describe("id").status().reason().contains("'go'");
        });
        outlastTimeout();
        assertHas(describe("id").status().reason(), "'go'");
        durable.signal("id", "go", "");
        awaitReason("id", "HYP-DUR-037");
    }

    static String convert(Durable durable, Call<String> film) throws InterruptedException {
        Start watched = Start.NOW.progressTimeout(ofMinutes(5));
        return durable.step("convert", film.retrying(RetryPolicy.upTo(3)), watched)
                .join();
    }

    @Test
    void theClockOfATestStopsNoAttempt() throws Exception {
        start();
        CountDownLatch gate = hold("film");
        submitParent("id", () -> convert(Durable.current(), repeatable("film")));
        awaitStarts("film", 1);
        advance(ofDays(1));
        passTurn();
        gate.countDown();
        assertEquals("film done", join("id"));
        assertEquals(1, scripts.starts("film"));
    }

    @Test
    void itStaysAfterContinuingAsNew() throws Exception {
        start();
        scripts.define("id", () -> durable.continueAsNew(repeatable("next")));
        scripts.define("next", () -> signal("go"));
        durable.submit(
                "id", repeatable("id"), Start.NOW.progressTimeout(ofHours(1)).notAfter(ofDays(1)));
        awaitRest("id", "'go'");
        assertEquals("progress timeout PT1H", describe("id").options());
    }

    @Test
    void badUsesAreRefused() {
        start();
        assertHas(
                assertThrows(IllegalArgumentException.class, () -> Start.NOW.progressTimeout(ZERO))
                        .getMessage(),
                "PT0S");
        durable.submit("id", once("id"), Start.after(ofDays(1)));
        assertHas(
                assertThrows(DurableException.class, () -> durable.reschedule("id", WATCHED))
                        .getMessage(),
                "without progressTimeout");
    }
}
