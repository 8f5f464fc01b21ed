package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.once;
import static dev.hypha.durable.ScriptsCalls.repeatable;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.CallFailedException;
import dev.hypha.Failure;
import dev.hypha.RetryPolicy;
import dev.hypha.TaskContext;
import dev.hypha.durable.internal.store.DurableStore;
import dev.hypha.testkit.internal.Await;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Parents that wait outside memory, waits for several things, and times that change.
@Timeout(180)
class LongWaitsTest extends WithWorkers {
    @Test
    void onlyParentsBeyondTheBudgetLeaveMemoryAndARestartRunsNone() throws Exception {
        waitingBytes = 40_000;
        start();
        scripts.define("parent", () -> signal("go"));
        IntStream.range(0, 5).forEach(i -> durable.submit("p" + i, repeatable("parent")));
        awaitParked(3);
        Await.until(() -> database.count("$queue WHERE state = 'running' AND waiting IS NOT NULL") == 2);
        crashAndRestart();
        awaitParked(5);
        durable.signal("p0", "unrelated", "x");
        durable.signal("p1", "go", "now");

        assertEquals("now", join("p1"));
        assertEquals(6, scripts.starts("parent"));
        assertEquals(4, durable.operator().counts().calls().get(CallState.WAITING));
    }

    @Test
    void aParentThatReadsMoreThanTheBudgetRunsOnceAndLeavesOthersInMemory() throws Exception {
        waitingBytes = 1_000_000;
        start();
        submitParent("neighbour", () -> signal("go"));
        awaitReason("neighbour", "'go'");

        Submitted<String> pages = submitParent("import", () -> {
            int bytes = 0;
            for (int i = 0; i < 30; i++) {
                bytes += Durable.current()
                        .step("page " + i, ScriptsCalls.fill(20_000))
                        .join()
                        .length;
            }
            return bytes + " bytes";
        });

        assertEquals("600000 bytes", pages.join());
        durable.signal("neighbour", "go", "now");
        assertEquals("now", join("neighbour"));
        assertEquals(List.of("neighbour", "import"), scripts.starts());
    }

    @Test
    void aParentWithSpawnedCallsStaysInMemory() throws Exception {
        waitingBytes = 0;
        start();
        CountDownLatch child = hold("child");
        submitParent("parent", () -> {
            var spawned = TaskContext.current().runtime().spawn(once("child"));
            return signal("go") + " " + spawned.join();
        });
        awaitReason("parent", "'go'");
        durable.signal("parent", "go", "now");
        child.countDown();
        assertEquals("now child done", join("parent"));
    }

    @Test
    void continuingAfterAWaitIsNoStartAndKeepsTheKey() throws Exception {
        start();
        durable.limit("orders", Limit.running(1).starts(1, ofDays(1)));
        scripts.define("parent", () -> signal("go"));
        durable.submit("first", repeatable("parent"), Start.NOW.limitedBy("orders", "k"));
        durable.submit("second", once("second"), Start.NOW.limitedBy("orders", "k"));
        awaitReason("first", "'go'");
        deploy();
        awaitReason("second", "held by 'first'");
        durable.signal("first", "go", "now");
        assertEquals("now", join("first"));
    }

    @Test
    void leavingMemoryProlongsNoTimeLimit() throws Exception {
        waitingBytes = 0;
        start();
        submitParent(
                "timed",
                () -> Durable.current()
                        .step("late", once("late"), Start.after(FOR_EVER))
                        .outcome(ofDays(2))
                        .toString());
        scripts.define("within", () -> signal("first") + signal("never"));
        durable.submit("within", repeatable("within").within(ofDays(2)));
        awaitParked(2);
        advance(ofDays(1));
        durable.signal("within", "first", "x");
        awaitReason("within", "'never'");
        advance(ofHours(25));
        assertEquals("Optional.empty", join("timed"));
        assertInstanceOf(Failure.TimedOut.class, failureOf("within"));
    }

    @Test
    void partPaymentsArriveOnceAndInOrderUntilTheOrderIsWithdrawn() throws Exception {
        start();
        Event payment = Event.message("payment");
        submitParent("order", () -> {
            Durable own = Durable.current();
            own.step("check", once("check"));
            List<Object> seen = new ArrayList<>(
                    List.of(own.awaitFirst("checked", FOR_EVER, Event.signal("withdrawn"), Event.step("check"))
                            .orElseThrow()));
            for (int i = 0;
                    own.awaitFirst("next " + i, FOR_EVER, Event.signal("withdrawn"), payment)
                            .equals(Optional.of(payment));
                    i++) {
                seen.add(own.receive("payment " + i, "payment", Integer.class, Duration.ZERO)
                        .orElseThrow());
            }
            return seen + " " + signal("withdrawn") + " " + own.receive("rest", "payment", Integer.class, ofDays(1))
                    + own.awaitFirst("none", Duration.ZERO, payment);
        });
        awaitReason("order", "'next 0'");
        try (Connection connection = database.source().getConnection()) {
            connection.setAutoCommit(false);
            for (int cents : List.of(30, 10, 30, 20)) {
                assertTrue(durable.in(connection).send("order", "payment", "p" + cents, cents));
            }
            connection.commit();
        }
        assertFalse(durable.send("order", "payment", "p10", 11));
        advance(ofSeconds(1));
        durable.signal("order", "withdrawn", "sorry");
        awaitReason("order", "'rest'");
        deploy();
        durable.send("order", "payment", "p5", 5);
        assertEquals("[step 'check', 30, 10, 20] sorry Optional[5]Optional.empty", join("order"));
    }

    @Test
    void aCallThatHasNotStartedCanBeMovedAlsoAfterACancel() throws Exception {
        start();
        durable.submit("remind", once("remind"), Start.after(ofDays(1)).notAfter(ofHours(1)));
        assertTrue(durable.reschedule("remind", Start.after(ofDays(5))));
        advance(ofDays(2));
        passTurn();
        assertEquals(CallState.DELAYED, describe("remind").status().state());
        durable.cancel("remind");
        assertTrue(durable.reschedule("remind", Start.NOW));
        assertEquals("remind done", join("remind"));
        assertFalse(durable.reschedule("remind", Start.NOW));
    }

    @Test
    void aNewDefinitionReplacesAnOccurrenceThatHasNotStarted() throws Exception {
        start();
        durable.schedule("report", Cron.every(ofDays(100)), ErrandsCalls.nightly());
        advance(ofDays(100));
        Await.until(() -> database.count("$queue") == 1);
        durable.schedule("report", Cron.every(ofDays(100)), once("report"));
        awaitStarts("report", 1);
    }

    @Test
    void aRunThatTimesOutIsRetriedIfItsRulesSaySo() throws Exception {
        start();
        var _ = hold("slow");
        durable.submit(
                "slow",
                repeatable("slow")
                        .within(ofMillis(20))
                        .retrying(RetryPolicy.upTo(3).evenAfterTimeout()));
        assertEquals(3, awaitState("slow", CallState.FAILED).attempt());
        assertEquals(82, RetryPolicy.during(ofDays(3)).attempts());
    }

    @Test
    void aRunThatExceedsItsTimeLimitIsRetriedAndKeepsItsStack() throws Exception {
        start();
        var _ = hold("slow");
        var slow = durable.submit(
                "slow",
                repeatable("slow")
                        .timeLimit(ofMillis(100))
                        .retrying(RetryPolicy.upTo(2).evenAfterTimeout()));
        assertEquals(2, awaitState("slow", CallState.FAILED).attempt());
        Failure failure = assertThrows(CallFailedException.class, slow::join).failure();
        assertFalse(assertInstanceOf(Failure.TimedOut.class, failure).stack().isEmpty());
    }

    @Test
    void theAgeOfHeldCallsIsKnownForEachLimit() throws Exception {
        start();
        durable.submit("letter", once("letter"), Start.NOW.limitedBy("mails", "a/b"));
        advance(ofDays(3));
        try (DurableStore store = database.open()) {
            assertEquals(3, store.limits().oldestHeld().get("mails").toDays());
        }
    }
}
