package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.once;
import static dev.hypha.durable.ScriptsCalls.repeatable;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.time.Duration.ofDays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.TaskContext;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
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
        if (durable.patched("fee " + month)) {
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
        assertTrue(timeline("plan").contains("marker fee 3 recorded"));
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

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRetryLeavesTheBranchOfItsFailure(boolean force) throws Exception {
        start();
        failAlways("ship");
        submitParent("order", () -> {
                    try {
                        step("ship");
                    } catch (CallFailedException e) {
                        if (Durable.current().patched("pause")) {
                            Durable.current().sleep("pause", Duration.ZERO);
                        }
                        if (force) {
                            step("tell");
                        }
                        throw e;
                    }
                    return String.valueOf(Durable.current().patched("mail"));
                })
                .outcome();
        scripts.define("ship", () -> "");
        if (force) {
            durable.operator().forceRetry("order");
        } else {
            durable.operator().retry("order");
        }
        assertEquals("true", join("order"));
    }

    @Test
    void aMovedStepRunsOnce() throws Exception {
        start();
        submitParent("order", () -> signal("go") + step("charge"));
        awaitRest("order", "'go'");
        scripts.define(
                "order",
                () -> (Durable.current().patched("early") ? step("charge") : "")
                        + signal("go")
                        + (Durable.current().patched("early") ? "" : step("charge")));
        deploy();
        durable.signal("order", "go", "then ");
        assertEquals("then charge done", join("order"));
    }

    @Test
    void aMarkerAppliesAfterTheLastWaitWasRemoved() throws Exception {
        start();
        submitParent("plan", () -> signal("trial"));
        awaitRest("plan", "'trial'");
        release(_ -> {});
        deploy();
        durable.signal("plan", "trial", "over");
        awaitRest("plan", "'month 0'");
        release(ChangedCodeTest::markedFee);
        enterMonth(1);
        assertEquals(1, scripts.starts("fee"));
    }

    @Test
    void aMarkerAtTheEndOfTheHistoryCanBeDropped() throws Exception {
        start();
        Callable<Submitted<String>> late = () -> Durable.current().step("late", once("late"), Start.after(ofDays(1)));
        submitParent("order", () -> {
            Submitted<String> step = late.call();
            return Durable.current().patched("fee") + step.join();
        });
        awaitRest("order", "late'");
        scripts.define("order", () -> late.call().join() + ", " + step("fee"));
        deploy();
        advance(ofDays(1));
        assertEquals("late done, fee done", join("order"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMarkerKnowsWhetherAStepHasFollowedTheCheckpoint(boolean hasFollowed) throws Exception {
        start();
        CountDownLatch works = new CountDownLatch(1);
        submitParent("order", () -> {
            step("first");
            TaskContext.current().checkpoint(new Scripts.Position(1));
            if (hasFollowed) {
                step("old");
            }
            works.countDown();
            return new CompletableFuture<String>().get();
        });
        works.await();
        scripts.define("order", () -> step(Durable.current().patched("bank") ? "new" : "old"));
        deploy();
        assertEquals(hasFollowed ? "old done" : "new done", join("order"));
    }
}
