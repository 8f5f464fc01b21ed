package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.once;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.time.Duration.ofHours;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.CallFailedException;
import dev.hypha.core.NodeOptions;
import dev.hypha.testkit.internal.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Compensations, and retries after work was undone.
@Timeout(180)
class UndoTest extends WithWorkers {
    private static String sale() throws InterruptedException {
        Durable own = Durable.current();
        own.compensate("release", once("release"));
        own.compensate("refund", once("refund"));
        step("charge");
        signal("packed");
        own.refuseCancel();
        return step("ship");
    }

    private List<String> effects() {
        return scripts.starts().stream().filter(each -> !each.equals("sale")).toList();
    }

    @Test
    void compensationsRunAfterACancelAndNotAtADeployment() throws Exception {
        start();
        submitParent("sale", UndoTest::sale);
        awaitReason("sale", "'packed'");
        deploy();
        passTurn();
        assertEquals(List.of("charge"), effects());

        assertTrue(durable.cancel("sale"));
        Await.until(() -> database.count("$queue") == 0 && scripts.starts("release") == 1);
        assertEquals(List.of("charge", "refund", "release"), effects());
        assertEquals(
                List.of(
                        "step charge succeeded",
                        "signal packed cancelled",
                        "cancel  recorded",
                        "compensation refund succeeded",
                        "compensation release succeeded"),
                timeline("sale"));
        assertHas(assertRefused("HYP-DUR-022", () -> durable.operator().retry("sale")), "'refund', 'release'");
    }

    @Test
    void compensationsWaitForAStepThatIsStillStopping() throws Exception {
        start(4, builder -> builder.options(NodeOptions.DEFAULT.withCancelGrace(ofHours(1))));
        CompletableFuture<String> bank = new CompletableFuture<>();
        scripts.define("charge", bank::join);
        submitParent("sale", UndoTest::sale);
        awaitStarts("charge", 1);
        durable.cancel("sale");
        awaitState("sale", CallState.CANCELLED);
        passTurn();
        assertEquals(List.of("charge"), effects());
        bank.complete("charged");
        awaitStarts("release", 1);
    }

    @Test
    void aCompensationThatFailsIsADeadLetterAndHoldsTheOlderOnes() throws Exception {
        start();
        failAlways("charge");
        failAlways("refund");
        submitParent("sale", UndoTest::sale);
        CallQuery failed = CallQuery.ALL.in(CallState.FAILED).startingWith("hypha:compensation/");
        String refund = Await.value(() -> durable.operator().list(failed).calls(), all -> !all.isEmpty())
                .getFirst()
                .id();
        scripts.define("refund", () -> "mended");
        durable.operator().retry(refund);
        awaitStarts("release", 1);
        assertEquals(List.of("charge", "refund", "refund", "release"), effects());
    }

    @Test
    void aCallThatRefusesACancelEndsOnlyByForce() throws Exception {
        start();
        var _ = hold("ship");
        submitParent("sale", UndoTest::sale);
        durable.signal("sale", "packed", "yes");
        awaitStarts("ship", 1);
        assertFalse(durable.cancel("sale"));
        assertEquals(0, database.count("$queue WHERE cancel > 0"));
        assertTrue(durable.operator().forceCancel("sale"));
        awaitStarts("release", 1);
    }

    @Test
    void aCancelledParentMaySubmitItsCleanup() throws Exception {
        start();
        submitParent("sale", () -> {
            step("charge");
            try {
                return signal("packed");
            } catch (InterruptedException e) {
                Durable.current().submit("refund", once("refund"));
                throw e;
            }
        });
        awaitRest("sale", "'packed'");
        assertEquals(List.of("charge"), effects());
        durable.cancel("sale");
        awaitState("sale", CallState.CANCELLED);
        assertEquals("refund done", join("refund"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRetryDoesNotEraseAFailureOnWhichStepsWereBuilt(boolean byEarlierRelease) throws Exception {
        start();
        failAlways("ship");
        Submitted<String> sale = submitParent("sale", () -> {
            try {
                return step("ship");
            } catch (CallFailedException e) {
                step("refund");
                throw e;
            }
        });
        sale.outcome();
        if (byEarlierRelease) {
            database.sql("DELETE FROM $waits");
        }
        scripts.define("ship", () -> "shipped");
        assertHas(assertRefused("HYP-DUR-022", sale::retry), "the step 'ship' was followed by the steps 'refund'");
        assertRefused(
                "HYP-DUR-022",
                () -> durable.operator()
                        .retry(describe("sale").steps().getFirst().status().id()));
        durable.operator().forceRetry("sale");
        assertEquals("shipped", sale.join());
    }

    @Test
    void oneRetryRunsAllStepsThatFailedSideBySide() throws Exception {
        start();
        failAlways("letter");
        Submitted<String> mailing = submitParent("mailing", () -> {
            List<Submitted<String>> letters = new ArrayList<>();
            for (int i = 0; i < 12; i++) {
                letters.add(Durable.current().step("letter " + i, once("letter")));
            }
            for (Submitted<String> each : letters) {
                each.outcome();
            }
            for (Submitted<String> each : letters) {
                each.join();
            }
            return "sent";
        });
        mailing.outcome();
        scripts.define("letter", () -> "");
        mailing.retry();
        assertEquals("sent", mailing.join());
        assertEquals(24, scripts.starts("letter"));
    }
}
