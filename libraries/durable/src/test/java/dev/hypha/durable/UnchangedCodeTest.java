package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.repeatable;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.testkit.internal.Await;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A replay that differs from its history is blocked only if its code has changed.
@Timeout(180)
class UnchangedCodeTest extends WithWorkers {
    /// Stands for a clock outside a step, which no hash shows.
    private final AtomicBoolean isLate = new AtomicBoolean();

    @BeforeEach
    void replayAtEachWait() {
        waitingBytes = 0;
    }

    private String offer() throws InterruptedException {
        for (int turn = 0; ; turn++) {
            Message<String> question = durable.nextMessage("question " + turn, "words", String.class, FOR_EVER)
                    .orElseThrow();
            if (question.value().equals("close")) {
                return "closed";
            } else if (isLate.get()) {
                question.refuse("the offer has expired");
            } else {
                question.reply("42 euros");
            }
        }
    }

    private String forward() throws InterruptedException {
        for (int turn = 0; !isLate.get(); turn++) {
            var _ = durable.nextMessage("question " + turn, "words", String.class, FOR_EVER);
            step("forward " + turn);
        }
        return durable.continueAsNew(repeatable("next hour"));
    }

    private void begin(Callable<String> workflow) {
        start();
        submitParent("id", workflow);
        durable.send("id", "words", "1", "price");
        awaitRest("id", "'question 1'");
    }

    private void closeLate() {
        isLate.set(true);
        durable.send("id", "words", "2", "close");
    }

    private void assertBlocked() {
        awaitReason("id", "is blocked: HYP-DUR-021");
    }

    private void storeAsEarlierRelease() throws SQLException {
        assertEquals(1, database.count("$waits WHERE kind = 'code'"));
        database.sql("DELETE FROM $waits WHERE kind = 'code'");
    }

    @ParameterizedTest
    @CsvSource({
        "offer, closed, false",
        "offer, closed, true",
        "forward, next hour done, false",
        "forward, next hour done, true"
    })
    void aClockGetsOneWarning(String workflow, String result, boolean isOfEarlierRelease) throws Exception {
        begin(workflow.equals("offer") ? this::offer : this::forward);
        if (isOfEarlierRelease) {
            storeAsEarlierRelease();
        }
        try (Warnings log = new Warnings()) {
            closeLate();

            assertEquals(result, join("id"));
            assertHas(log.text(), "HYP-DUR-046 the workflow 'id'", "'question 0'", "Durable.now");
        }
    }

    @Test
    void aStrictReplayIsBlockedAllTheSame() {
        settings = DurableOptions::strictReplay;
        begin(this::offer);
        closeLate();
        assertBlocked();
    }

    @Test
    void changedCodeIsBlockedUntilTheWorkerIsLenient() throws Exception {
        begin(this::offer);
        scripts.define("id", this::offer);
        closeLate();
        assertBlocked();

        settings = DurableOptions::lenientReplay;
        deploy();
        assertEquals("closed", join("id"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void codeThatHasRepeatedAllOfAHistoryCountsAsItsOwn(boolean isOfEarlierRelease) throws Exception {
        begin(this::offer);
        if (isOfEarlierRelease) {
            storeAsEarlierRelease();
        }
        scripts.define("id", this::offer);
        durable.send("id", "words", "again", "price");
        awaitRest("id", "'question 2'");

        closeLate();
        assertEquals("closed", join("id"));
    }

    @Test
    void theHistoryOfAnEarlierReleaseIsCheckedOnceItsCodeChanges() throws Exception {
        begin(this::offer);
        storeAsEarlierRelease();
        durable.send("id", "words", "again", "price");
        awaitRest("id", "'question 2'");

        database.sql("UPDATE $waits SET value = '1 inherited 0123456789abcdef' WHERE kind = 'code'");
        closeLate();
        assertBlocked();
    }

    @Test
    void aHistoryThatRestsThroughTheUpgradeGetsTheStampOfThatDeployment() throws Exception {
        begin(this::offer);
        storeAsEarlierRelease();

        deploy();

        Await.until(() -> database.count("$waits WHERE kind = 'code' AND value LIKE '1 inherited %'") == 1);
        closeLate();
        assertEquals("closed", join("id"));
    }

    @Test
    void aHistoryThatShowsTheSixthReleaseKeepsItsCheck() throws Exception {
        begin(this::offer);
        database.sql("INSERT INTO $waits (seq, kind, name, value) SELECT seq, 'attempt', '', '1' FROM $queue");
        storeAsEarlierRelease();
        closeLate();
        assertBlocked();
    }

    /// The stamp would otherwise name the first version, which then counts as unchanged after a rollback.
    @Test
    void codeThatAddsToAHistoryWithoutRepeatingAllLeavesItToNobody() throws Exception {
        start();
        submitParent("id", () -> step("mail") + signal("first") + signal("second"));
        awaitRest("id", "'first'");
        scripts.define("id", () -> signal("first") + signal("second"));
        durable.signal("id", "first", "");
        awaitRest("id", "'second'");

        assertEquals(List.of("1 mixed 0000000000000000"), database.sql("SELECT value FROM $waits WHERE kind = 'code'"));
    }

    @Test
    void aRetryMayLeaveOutTheMarkerOfItsFailedAttempt() throws Exception {
        start();
        scripts.define("id", () -> {
            if (!isLate.get()) {
                var _ = durable.patched("apology");
                step("apologize");
                throw new IllegalStateException("out of stock");
            }
            return step("ship");
        });
        durable.submit("id", repeatable("id"));
        awaitState("id", CallState.FAILED);

        isLate.set(true);
        durable.operator().retry("id");
        assertEquals("ship done", join("id"));
    }
}
