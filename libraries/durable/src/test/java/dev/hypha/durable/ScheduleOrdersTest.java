package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.once;
import static dev.hypha.durable.ScriptsCalls.repeatable;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.time.Duration.ofDays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.durable.DurableOperator.Backfill;
import dev.hypha.testkit.internal.Await;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;

/// An operator pauses, resumes, triggers, backfills and removes one schedule.
@Timeout(180)
class ScheduleOrdersTest extends WithSchedule {
    @BeforeEach
    void begin() {
        startWithSchedule();
    }

    @Test
    void aPauseOutlastsRestartsAndDefinitionsAndItsOccurrencesAreSkipped() throws Exception {
        durable.schedule("other", MIDNIGHT, repeatable("other"));
        assertTrue(operator().pauseSchedule("nightly"));
        Map<String, Instant> paused = operator().pausedSchedules();
        assertEquals(List.of("nightly"), List.copyOf(paused.keySet()));
        assertTrue(
                paused.get("nightly").isAfter(day(0)) && paused.get("nightly").isBefore(day(1)));

        crashAndRestart();
        durable.schedule("nightly", Cron.of("@hourly", ZoneId.of("Europe/Berlin")), repeatable("report"));
        durable.schedule("nightly", MIDNIGHT, repeatable("report"));
        advance(ofDays(2));
        awaitSuccess("hypha:schedule/other/" + day(2));
        assertFalse(operator().pauseSchedule("nightly"));
        assertEquals(paused, operator().pausedSchedules());
        assertEquals(0L, operator().counts().calls().get(CallState.QUEUED));

        assertTrue(operator().resumeSchedule("nightly"));
        assertFalse(operator().resumeSchedule("nightly"));
        assertEquals(Map.of(), operator().pausedSchedules());
        assertEquals(day(3), operator().schedules().getFirst().next());
        advance(ofDays(1));
        awaitSuccess(id(3));
        assertEquals(days(3), runs);
    }

    @Test
    void aTriggerRunsDuringAPauseAndOverlapsNoRun() throws Exception {
        permits.drainPermits();
        advance(ofDays(1));
        awaitStarts("report", 1);
        operator().pauseSchedule("nightly");
        assertEquals(Optional.of(id(1)), operator().schedules().getFirst().lastId());
        assertHas(assertRefused("HYP-DUR-008", () -> operator().triggerSchedule("nightly")), id(1));
        permits.release();
        join(id(1));

        String triggered = operator().triggerSchedule("nightly");
        awaitStarts("report", 2);
        assertEquals(
                List.of("nightly"), List.copyOf(operator().pausedSchedules().keySet()));
        operator().resumeSchedule("nightly");
        assertEquals(day(2), operator().schedules().getFirst().next());
        advance(ofDays(1));
        fire();
        assertEquals(List.of(id(1), triggered), storedIds());

        permits.release(2);
        awaitSuccess(id(2));
        assertEquals("hypha:schedule/nightly/" + runs.get(1), triggered);
    }

    @Test
    void aRetryDuringAPauseKeepsIt() throws Exception {
        failAlways("report");
        String failed = operator().triggerSchedule("nightly");
        failureOf(failed);
        operator().pauseSchedule("nightly");
        defineReport();
        operator().retry(failed);
        assertEquals("reported", join(failed));
        advance(ofDays(1));
        fire();
        assertEquals(List.of(failed), storedIds());
    }

    @Test
    void aBackfillRunsInOrderAndInTurnsWithNewOccurrences() throws Exception {
        permits.drainPermits();
        assertEquals(new Backfill(ids(-3, -2, -1), ids()), operator().backfillSchedule("nightly", day(-3), day(-1)));
        awaitStarts("report", 1);
        advance(ofDays(1));
        fire();
        assertEquals(ids(-2, -1), storedIds(CallState.QUEUED));
        awaitReason(id(-2), "waits for its turn");
        permits.release();
        awaitStarts("report", 2);
        advance(ofDays(1)); // the schedule is always late
        permits.release(9);
        awaitSuccess(id(-1));
        assertEquals(days(-3, 1, -2, 2, -1), runs);
    }

    @Test
    void theOldestRunOfAllBackfillsIsFirst() throws Exception {
        operator().pauseSchedule("nightly");
        operator().backfillSchedule("nightly", day(-1), day(0));
        operator().backfillSchedule("nightly", day(-3), day(0));
        operator().resumeSchedule("nightly");
        awaitStarts("report", 4);
        awaitSuccess(id(0));
        assertEquals(days(-3, -2, -1, 0), runs);
    }

    @Test
    void aPauseLeavesARunThatIsSubmitted() throws Exception {
        operator().pause("*");
        advance(ofDays(1));
        Await.until(() -> storedIds(CallState.QUEUED).equals(ids(1)));
        operator().pauseSchedule("nightly");
        operator().resume("*");
        awaitSuccess(id(1));
    }

    @Test
    void repeatedBackfillsDoubleNoRun() throws Exception {
        advance(ofDays(1));
        awaitSuccess(id(1));
        Callable<Backfill> backfill = () -> operator().backfillSchedule("nightly", day(-1), Instant.MAX);
        List<String> submitted = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(3)) {
            for (Future<Backfill> each : threads.invokeAll(Collections.nCopies(3, backfill))) {
                submitted.addAll(each.get().submitted());
            }
        }
        assertEquals(ids(-1, 0), submitted);
        awaitSuccess(id(0));
        assertEquals(new Backfill(ids(), ids(-1, 0, 1)), backfill.call());
        assertEquals(days(1, -1, 0), runs);
    }

    @Test
    void anOccurrenceThatIsDueAndBackfilledRunsOnce() throws Exception {
        permits.drainPermits();
        advance(ofDays(1));
        awaitStarts("report", 1);
        advance(ofDays(2));
        assertEquals(new Backfill(ids(2, 3), ids(1)), operator().backfillSchedule("nightly", day(1), day(3)));
        permits.release(9);
        awaitSuccess(id(3));
        advance(ofDays(1));
        awaitSuccess(id(4));
        assertEquals(days(1, 2, 3, 4), runs);
    }

    @Test
    void aPauseHoldsABackfillWhichThenRunsTheNewDefinitionPastFailures() throws Exception {
        operator().pauseSchedule("nightly");
        operator().backfillSchedule("nightly", day(-2), day(0));
        fire();
        awaitReason(id(-2), "'nightly' is paused");
        assertRefused("HYP-DUR-008", () -> operator().reschedule(id(-1), BEGIN));
        assertTrue(operator().cancel(id(-1)));
        assertEquals("reported", join(operator().triggerSchedule("nightly")));

        crashAndRestart();
        failAlways("new");
        durable.schedule("nightly", MIDNIGHT, once("new"));
        operator().resumeSchedule("nightly");
        failureOf(id(0));
        assertEquals(ids(-2, 0), storedIds(CallState.FAILED));
        assertEquals(List.of("report", "new", "new"), scripts.starts());
    }

    @Test
    void aBackfillIsBounded() {
        operator().pauseSchedule("nightly");
        assertHas(
                assertRefused("HYP-DUR-042", () -> operator().backfillSchedule("nightly", day(-1_000), day(0))),
                "more than 1000",
                "before " + day(0));
        assertRefused("HYP-DUR-042", () -> operator().backfillSchedule("nightly", day(0), day(-1)));
        assertRefused("HYP-DUR-042", () -> operator().backfillSchedule("nightly", Instant.MIN, day(0)));
        assertEquals(new Backfill(ids(), ids()), operator().backfillSchedule("nightly", Instant.MAX, Instant.MAX));
        durable.schedule("large", MIDNIGHT, repeatable("x".repeat(900_000)));
        assertHas(
                assertRefused("HYP-DUR-042", () -> operator().backfillSchedule("large", day(-99), day(0))),
                "arguments of this size");
        assertEquals(List.of(), storedIds());
        assertEquals(
                1_000,
                operator()
                        .backfillSchedule("nightly", day(-999), day(0))
                        .submitted()
                        .size());
    }

    @Test
    void aRemovalEndsThePauseAndTheBackfill() throws Exception {
        operator().pauseSchedule("nightly");
        operator().backfillSchedule("nightly", day(-1), day(0));
        operator().removeSchedule("nightly");
        assertEquals(List.of(), operator().schedules());
        assertEquals(ids(-1, 0), storedIds(CallState.CANCELLED));

        durable.schedule("nightly", MIDNIGHT, repeatable("report"));
        advance(ofDays(1));
        awaitSuccess(id(1));
        assertEquals(days(1), runs);
    }

    @Test
    void anUnknownNameGetsTheKnownOnes() {
        durable.schedule("other", MIDNIGHT, repeatable("other"));
        for (Executable each : List.<Executable>of(
                () -> operator().pauseSchedule("nigthly"),
                () -> operator().resumeSchedule(""),
                () -> operator().triggerSchedule("a\0b"),
                () -> operator().backfillSchedule("nigthly", day(0), day(0)),
                () -> operator().removeSchedule("nigthly"))) {
            assertHas(assertRefused("HYP-DUR-041", each), "nightly, other");
        }
    }

    @Test
    void aWorkflowThatRunsAgainTriggersOnce() throws Exception {
        submitParent("parent", () -> Durable.current().operator().triggerSchedule("nightly") + signal("go"));
        awaitRest("parent", "the signal 'go'");
        String triggered = operator().schedules().getFirst().lastId().orElseThrow();
        join(triggered);
        crashAndRestart();
        durable.signal("parent", "go", "!");
        assertEquals(triggered + "!", join("parent"));
        assertEquals(1, runs.size());
    }
}
