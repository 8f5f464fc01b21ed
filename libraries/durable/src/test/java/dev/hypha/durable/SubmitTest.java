package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.once;
import static dev.hypha.durable.ScriptsCalls.repeatable;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.RetryPolicy;
import dev.hypha.Shared;
import dev.hypha.Strategy;
import dev.hypha.Taint;
import dev.hypha.TaskContext;
import dev.hypha.core.NodeOptions;
import dev.hypha.testkit.internal.Await;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Submitting, outcomes, retries, delays and retention.
@Timeout(180)
class SubmitTest extends WithWorkers {
    @Test
    void aCallOutlivesItsRuntimeAndIsFoundLater() throws Exception {
        start(0, _ -> {});
        Submitted<String> call = durable.submit("bill/17", once("bill"));
        assertEquals("no worker uses this store at present", call.status().reason());
        assertEquals(Optional.empty(), call.outcome(Duration.ZERO));
        runtime.close();
        assertRefused("HYP-RUN-001", call::join);

        start();
        assertEquals("bill done", join("bill/17"));
        assertEquals(Optional.empty(), durable.find("bill/18", String.class));
        assertRefused("HYP-DUR-015", durable.find("bill/17", Long.class).orElseThrow()::join);
    }

    @Test
    void aKnownIdReturnsTheFirstCallOrIsRefused() throws Exception {
        start();
        assertEquals("a done", durable.submit("id", once("a")).join());
        assertEquals("a done", durable.submit("id", once("a")).join());
        assertHas(assertRefused("HYP-DUR-003", () -> durable.submit("id", once("b"))), "other arguments");
        assertHas(assertRefused("HYP-DUR-003", () -> durable.submit("id", repeatable("a"))), "test.once");
        assertEquals(List.of("a"), scripts.starts());
    }

    @Test
    void idsAndKeysAreData() throws Exception {
        start();
        durable.limit("l", Limit.running(2));
        for (String text :
                List.of("'; DROP TABLE hypha_durable_calls; --", "$calls {now} ?", "a%_\\\",{}/", "é😀", " ", "NULL")) {
            assertEquals(
                    "a done",
                    durable.submit(text, once("a"), Start.NOW.limitedBy("l", text))
                            .join());
            List<CallStatus> found =
                    durable.operator().list(CallQuery.ALL.startingWith(text)).calls();
            assertEquals(List.of(text), found.stream().map(CallStatus::id).toList());
            assertEquals(Optional.of(text), found.getFirst().key());
        }
        for (String id : List.of("", "a\0b", "a\ud800", "x".repeat(257), "hypha:step/1/a")) {
            assertRefused("HYP-DUR-006", () -> durable.submit(id, once("a")));
            assertEquals(Optional.empty(), durable.find(id, String.class));
        }
    }

    @Test
    void whatCannotBeStoredIsRefused() throws Exception {
        start();
        for (Call<String> call : List.of(
                once("a").retrying(RetryPolicy.upTo(2).unless(_ -> true)),
                once("a").idempotencyKey("k"),
                once("a").on(Placement.ANY.by(Strategy.roundRobin())),
                repeatable("a").resuming(new Scripts.Position(1)))) {
            assertRefused("HYP-DUR-005", () -> durable.submit("id", call));
        }
        assertRefused("HYP-DUR-004", () -> durable.submit("id", once("x".repeat(1 << 20))));
        durable.submit("large", ScriptsCalls.fill(9 << 20));
        assertEquals("HYP-DUR-004", failureOf("large").code());
        Exception shared = assertThrows(
                RuntimeException.class, () -> durable.submit("id", ScriptsCalls.sharing(List.of(new Shared<>("key")))));
        assertTrue(shared.getMessage().contains("HYP-SHARE-004"), shared::toString);
        durable.submit("shared", ScriptsCalls.sharing(List.of()));
        assertTrue(failureOf("shared").message().contains("HYP-SHARE-004"));
        Exception file = assertThrows(RuntimeException.class, () -> durable.submit("id", ReportsCalls.report()));
        assertTrue(file.getMessage().contains("HYP-FILE-004 a durable call"), file::toString);
        assertRefused("HYP-DUR-012", () -> durable.sleep("nap", ofDays(1)));
        assertRefused("HYP-DUR-020", () -> Durable.start(runtime, options()));
    }

    @Test
    void retriesWaitInTheStoreAndEndAsADeadLetterThatCanBeRetried() throws Exception {
        start();
        List<Integer> attempts = new CopyOnWriteArrayList<>();
        scripts.define("a", () -> {
            attempts.add(TaskContext.current().attempt());
            throw new IOException("no\0 paper", new IllegalStateException("tray"));
        });
        Submitted<String> call =
                durable.submit("id", repeatable("a").retrying(new RetryPolicy(2, ofHours(1), ofHours(1))));
        assertHas(awaitState("id", CallState.DELAYED).reason(), "attempt 2 is due at");
        crashAndRestart();
        advance(ofHours(1));

        CallFailedException thrown = assertThrows(CallFailedException.class, () -> join("id"));
        assertHas(thrown.getMessage(), "no\0 paper");
        assertHas(thrown.getMessage(), "tried 2 times");
        assertHas(describe("id").failure().orElseThrow().stackTrace(), "IllegalStateException: tray");
        assertEquals(List.of(1, 2), attempts);

        scripts.define("a", () -> "mended");
        durable.operator().retry(call.id());
        assertEquals("mended", join("id"));
        assertRefused("HYP-DUR-008", () -> durable.operator().retry("id"));
    }

    @Test
    void theRulesOfRetriesAreThoseOfSpawn() throws Exception {
        start();
        scripts.define("excepted", () -> {
            throw new FileNotFoundException("x");
        });
        failAlways("unsafe");
        durable.submit("1", repeatable("excepted").retrying(RetryPolicy.upTo(3).except(IOException.class)));
        durable.submit("2", once("unsafe").retrying(RetryPolicy.upTo(3)));
        assertTrue(
                assertInstanceOf(Failure.Threw.class, failureOf("1")).thrown().isA("IOException"));
        assertInstanceOf(Failure.Threw.class, failureOf("2"));
        assertEquals(2, scripts.starts().size());
    }

    @Test
    void withinLimitsTheRunAndNotAfterTheWait() throws Exception {
        start();
        var _ = hold("slow");
        durable.submit("slow", once("slow").within(ofMillis(1)));
        assertInstanceOf(Failure.TimedOut.class, failureOf("slow"));

        assertTrue(durable.operator().pause("test.once"));
        durable.submit("patient", once("patient").within(ofHours(1)), Start.after(ofDays(3)));
        durable.submit("hasty", once("hasty"), Start.after(ofDays(1)).notAfter(ofHours(1)));
        assertEquals(CallState.DELAYED, describe("patient").status().state());
        advance(ofDays(4));
        assertEquals(new Failure.TimedOut(Failure.TimedOut.Phase.QUEUED, ofHours(1)), failureOf("hasty"));
        assertHas(describe("patient").status().reason(), "test.once is paused");
        assertTrue(durable.operator().resume("test.once"));
        assertEquals("patient done", join("patient"));
        assertEquals(0, scripts.starts("hasty"));
    }

    @Test
    void successesAreForgottenAndFailuresStay() throws Exception {
        start();
        failAlways("bad");
        scripts.define("parent", () -> durable.step("s", once("step")).join());
        durable.submit("good", repeatable("parent")).join();
        durable.submit("bad", once("bad")).outcome();
        advance(ofDays(8));
        Await.until(() -> database.count("$calls") == 1);
        assertEquals("other done", durable.submit("good", once("other")).join());

        durable.operator().delete("bad");
        assertRefused("HYP-DUR-007", () -> durable.operator().cancel("bad"));
    }

    @Test
    void cancellingEndsAWaitingCallAndStopsARunningOne() throws Exception {
        start();
        var _ = hold("a");
        Submitted<String> running = durable.submit("running", once("a"));
        Submitted<String> delayed = durable.submit("delayed", once("b"), Start.after(FOR_EVER));
        awaitStarts("a", 1);
        assertRefused("HYP-DUR-008", () -> durable.operator().delete("running"));
        assertTrue(running.cancel());
        assertTrue(delayed.cancel());
        assertEquals(new Failure.Cancelled(true, false), failureOf("running"));
        assertEquals(new Failure.Cancelled(false, false), failureOf("delayed"));
        assertFalse(delayed.cancel());
        assertEquals(CallState.CANCELLED, running.status().state());
    }

    @Test
    void aWorkerTakesOnlyWhatFitsItAndTheRestSaysWhy() throws Exception {
        start(
                4,
                builder -> builder.node("plain")
                        .node("gpu", node -> node.label("zone", "eu").resource("gpu", 1)));
        scripts.define("where", () -> TaskContext.current().node().name());
        Placement gpu =
                Placement.selecting("zone in (eu, us)").requiring("gpu", 1).tolerating("spot", ofDays(1));
        for (int i = 0; i < 3; i++) {
            durable.submit("gpu" + i, once("where").on(gpu));
        }
        for (int i = 0; i < 3; i++) {
            assertEquals("gpu", join("gpu" + i));
        }

        NodeId node = new NodeId("gpu");
        runtime.taint(node, Taint.noSchedule("hypha.dev/cordoned"));
        durable.submit("cordoned", once("where").on(gpu));
        awaitReason("cordoned", "gpu has the taint hypha.dev/cordoned");
        passTurn();
        assertEquals(3, scripts.starts("where"));
        runtime.taint(node);
        assertEquals("gpu", join("cordoned"));
    }

    @Test
    void aCallIsNotClaimedWhileItsNodeIsFull() throws Exception {
        start(4, builder -> builder.options(NodeOptions.DEFAULT.withConcurrency(1)));
        CountDownLatch gate = hold("plain");
        runtime.spawn(once("plain"));
        awaitStarts("plain", 1);
        durable.submit("id", once("a"));
        durable.submit("expires", once("b"), Start.NOW.notAfter(ofMillis(1)));
        var _ = failureOf("expires"); // by now the worker would have claimed the other one
        assertEquals(0, database.count("$queue WHERE token > 0"));
        gate.countDown();
        assertEquals("a done", join("id"));
    }

    @Test
    void higherPrioritiesGoFirstAndEqualOnesTakeTurns() throws Exception {
        start(0, _ -> {});
        for (int i = 0; i < 2; i++) {
            durable.submit("a" + i, once("a"));
            durable.submit("high" + i, once("high").priority(5));
        }
        durable.submit("b", repeatable("b"));
        start(1, _ -> {});
        Await.until(() -> scripts.starts().size() == 5);
        assertEquals(List.of("high", "high"), scripts.starts().subList(0, 2));
        assertEquals("a", scripts.starts().getLast());
    }

    @Test
    void operatorsListAndCountCalls() throws Exception {
        start();
        failAlways("bad");
        for (int i = 0; i < 3; i++) {
            durable.submit("ok/" + i, once("a")).join();
        }
        durable.submit("bad", repeatable("bad")).outcome();
        durable.submit("later", once("a").retrying(RetryPolicy.upTo(2)), Start.after(FOR_EVER));
        DurableOperator operator = durable.operator();

        DurableOperator.Page first = operator.list(CallQuery.ALL.first(3));
        DurableOperator.Page second =
                operator.list(CallQuery.ALL.first(3).after(first.next().orElseThrow()));
        assertEquals(List.of("later", "bad", "ok/2"), ids(first));
        assertEquals(List.of("ok/1", "ok/0"), ids(second));
        assertEquals(Optional.empty(), second.next());
        assertEquals(List.of("bad"), ids(operator.list(CallQuery.ALL.in(CallState.FAILED))));
        assertEquals(List.of("later"), ids(operator.list(CallQuery.ALL.in(CallState.DELAYED, CallState.QUEUED))));
        assertEquals(List.of("bad"), ids(operator.list(CallQuery.ALL.ofFunction("test.repeatable"))));
        assertEquals(
                List.of("later", "ok/2"),
                ids(operator.list(
                        CallQuery.ALL.in(CallState.DELAYED, CallState.SUCCEEDED).first(2))));
        assertEquals("up to 2 attempts", describe("later").options());

        DurableOperator.Counts counts = operator.counts();
        assertEquals(3, counts.calls().get(CallState.SUCCEEDED));
        assertEquals(1, counts.calls().get(CallState.FAILED));
        assertEquals(1, counts.calls().get(CallState.DELAYED));
        assertEquals(List.of("local"), counts.workers());
    }

    private static List<String> ids(DurableOperator.Page page) {
        return page.calls().stream().map(CallStatus::id).toList();
    }

    @Test
    void onlyCommittedCallsRun() throws Exception {
        start();
        durable.submit("known", once("known")).join();
        try (Connection connection = database.source().getConnection()) {
            connection.setAutoCommit(false);
            Submitted<String> undone = durable.in(connection).submit("undone", once("undone"));
            connection.rollback();
            assertRefused("HYP-DUR-007", undone::join);

            Submitter inside = durable.in(connection);
            assertEquals("known", inside.submit("known", once("known")).id());
            assertRefused("HYP-DUR-003", () -> inside.submit("known", once("other")));
            scripts.define(
                    "kept", () -> durable.await("go", String.class, FOR_EVER).orElseThrow());
            Submitted<String> kept = inside.submit("kept", repeatable("kept"));
            assertTrue(inside.signal("kept", "go", "now"));
            connection.commit();
            assertEquals("now", kept.join());
        }
        assertEquals(List.of("known", "kept"), scripts.starts());
    }

    @Test
    void aConnectionToAnotherDatabaseIsRefused() throws Exception {
        start();
        TestDatabase other = TestDatabase.sqlite(folder.resolve("other.db"));
        try (Connection connection = other.source().getConnection()) {
            assertRefused("HYP-DUR-011", () -> durable.in(connection).submit("id", once("a")));
            other.open().close();
            assertRefused("HYP-DUR-011", () -> durable.in(connection).submit("id", once("a")));
        }
        assertEquals(0, other.count("$calls"));
    }

    @Test
    void aScheduleDoesNotOverlapAndMakesUpOnce() throws Exception {
        start();
        List<Instant> dues = new CopyOnWriteArrayList<>();
        CountDownLatch gate = new CountDownLatch(1);
        scripts.define("report", () -> {
            dues.add(durable.due());
            gate.await();
            return "";
        });
        Cron yearly = Cron.of("30 2 1 1 *", ZoneId.of("Europe/Berlin"));
        durable.schedule("yearly", yearly, once("report"));
        Instant first = durable.operator().schedules().getFirst().next();
        advance(Duration.between(durable.operator().counts().now(), first).plusHours(1));
        awaitStarts("report", 1);

        advance(ofDays(3 * 366));
        durable.schedule("yearly", yearly, once("report"));
        passTurn();
        assertEquals(1, database.count("$calls WHERE id LIKE 'hypha:schedule/%'"));
        gate.countDown();
        Await.until(() -> dues.size() == 2);
        Instant fourth = yearly.next(yearly.next(yearly.next(first)));
        assertEquals(List.of(first, fourth), dues);
        assertEquals(
                yearly.next(fourth), durable.operator().schedules().getFirst().next());
        assertTrue(durable.unschedule("yearly"));
        assertFalse(durable.unschedule("yearly"));
    }
}
