package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.once;
import static dev.hypha.durable.ScriptsCalls.repeatable;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.time.Duration.ofDays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.TaskContext;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// New code meets the history of old code.
@Timeout(180)
class ChangedCodeTest extends WithWorkers {
    private interface Change {
        void in(int month) throws InterruptedException;
    }

    private static void markedFee(int month) throws InterruptedException {
        Durable durable = Durable.current();
        Call<String> fee = once("fee");
        if (durable.patched("fee")) {
            durable.step("fee " + month, fee).join();
        }
    }

    private void release(Change change) {
        scripts.define("plan", () -> {
            for (int month = TaskContext.current()
                            .restored(Scripts.Position.class)
                            .map(Scripts.Position::done)
                            .orElse(0);
                    ;
                    month++) {
                change.in(month);
                step("bill " + month);
                Durable.current().sleep("month " + month, ofDays(30));
            }
        });
    }

    private void liveUntilMonthTwo(Change change) {
        start();
        release(change);
        durable.submit("plan", repeatable("plan"));
        awaitRest("plan", "'month 0'");
        enterMonth(1);
        enterMonth(2);
    }

    private void enterMonth(int month) {
        deploy();
        advance(ofDays(30));
        awaitRest("plan", "'month " + month + "'");
    }

    /// Earlier releases store fewer kinds of rows.
    @ParameterizedTest
    @ValueSource(strings = {"''", "'history'", "'history', 'sleep began'"})
    void aMarkedStepAppliesFromNowOnAlsoBehindAnUnmarkedOne(String missing) throws Exception {
        liveUntilMonthTwo(_ -> {});
        database.sql("DELETE FROM $waits WHERE kind IN (" + missing + ")");
        release(month -> {
            step("log " + month);
            markedFee(month);
        });
        try (Warnings log = new Warnings()) {
            enterMonth(3);
            assertHas(log.text(), "HYP-DUR-028", "the step 'log 0'");
        }
        assertEquals(1, scripts.starts("fee"));
        try (Warnings log = new Warnings()) {
            enterMonth(4);
            assertFalse(log.text().contains("HYP-DUR-028"), log::text);
        }
        assertEquals(2, scripts.starts("fee"));
        assertEquals(1, Collections.frequency(timeline("plan"), "marker fee recorded"));
    }

    @Test
    void aMarkerFindsItsPlaceAfterACheckpoint() {
        Change checkpoint = month -> TaskContext.current().checkpoint(new Scripts.Position(month));
        liveUntilMonthTwo(checkpoint);
        release(month -> {
            checkpoint.in(month);
            markedFee(month);
        });
        enterMonth(3);
        enterMonth(4);
        assertEquals(2, scripts.starts("fee"));
    }

    @Test
    void codeWithoutTheMarkerDoesNotRunTheOldBranchToo() throws Exception {
        start();
        submitParent("order", () -> step(Durable.current().patched("card") ? "by card" : "by cheque") + signal("go"));
        awaitRest("order", "'go'");
        scripts.define("order", () -> step("by cheque") + signal("go"));
        deploy();
        durable.signal("order", "go", "!");
        awaitReason("order", "the new branch of the marker 'card'");
        scripts.define("order", () -> step("by card") + signal("go"));
        deploy();
        assertEquals("by card done!", join("order"));
        assertEquals(0, scripts.starts("by cheque"));
    }

    @Test
    void aForcedRetryLeavesTheBranchOfItsFailure() throws Exception {
        start();
        failAlways("ship");
        submitParent("order", () -> {
                    try {
                        step("ship");
                    } catch (CallFailedException e) {
                        step("tell");
                        throw e;
                    }
                    return String.valueOf(Durable.current().patched("mail"));
                })
                .outcome();
        scripts.define("ship", () -> "");
        durable.operator().forceRetry("order");
        assertEquals("true", join("order"));
    }
}
