package dev.hypha.rollout;

import static dev.hypha.testkit.coordination.Eventually.await;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.coordination.Coordination;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Skips, limits and gates, and the events that tell of them.
class WavesTest extends LocalDriver {

    /// Its probes are `a1` and `a2` for the tenant `a`.
    private Rollout submit(String tenants, String more) throws InterruptedException {
        return rollouts.submit(new Plan("""
                name: p
                settings: {health: none}
                stages:
                  - {name: one, steps: [{type: probe, label: "${tenant}1"}]}
                  - {name: two, steps: [{type: probe, label: "${tenant}2"}]}
                tenants: [%s]
                %s
                """.formatted(tenants, more)));
    }

    private static String refusal(Executable order) {
        return assertThrows(RolloutException.class, order).getMessage();
    }

    private static Map<String, String> lastDetails(Rollout rollout, RolloutEvent.Kind kind)
            throws InterruptedException {
        return rollout.events(0).reversed().stream()
                .filter(event -> event.kind() == kind)
                .findFirst()
                .orElseThrow()
                .details();
    }

    private static String kinds(List<PlanEvent> events) {
        return events.stream()
                .map(event -> event.kind().name().substring("PLAN_".length()).toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"failed", "cancelled", "rolled back"})
    void skippedTenantNoLongerBlocksLaterWaves(String state) throws Exception {
        failAt("a2");
        Rollout rollout = submit("a, {name: b, wave: 2}", "");
        assertEnds(RolloutState.FAILED, rollout);
        switch (state) {
            case "cancelled" -> rollout.only("a").cancel();
            case "rolled back" -> rollout.only("a").rollBack();
            default -> assertHas(refusal(rollout::skip), "needs the names");
        }
        assertEquals(
                "waits for wave 1 (a: " + state + ")", rollout.await().task("b").detail());
        rollout.only("a").skip();
        assertHas(assertEnds(RolloutState.COMPLETED, rollout).detail(), "skipped");
        assertEquals(
                Map.of("completed", 1, "skipped", 1), rollout.status().plan().tasks());
        rollout.rollBack();
        assertEnds(RolloutState.ROLLED_BACK, rollout);
        assertHas(ran.toString(), "-a1", "-b1");
    }

    @Test
    void waveStopsAtItsLimitOfFailuresUntilTheyAreRetriedOrSkipped() throws Exception {
        failAt("a1");
        failAt("c1");
        Rollout rollout = submit("a, b, c, d, e", "max-failures: 2");
        assertEnds(RolloutState.FAILED, rollout);
        assertEquals(List.of("a1", "b1", "b2", "c1"), ran);
        rollout.only("a").rollBack();
        assertEquals(
                "waits for a retry or skip of a and 1 more: max-failures is 2",
                rollout.await().task("d").detail());
        failAt("d1");
        rollout.only("a").skip();
        assertEquals(RolloutState.QUEUED, rollout.await().task("e").state());
        rollout.retry(Retry.FROM_CHECKPOINT);
        assertEnds(RolloutState.COMPLETED, rollout);
    }

    @Test
    void waveWaitsForItsApprovalWhichAResumeDoesNotGive() throws Exception {
        CountDownLatch release = holdAt("a1");
        Rollout rollout = submit(
                "a, {name: b, wave: 2}, {name: c, wave: 3}",
                "waves: [{wave: 2, approval: true}, {wave: 3, approval: true}]");
        assertHas(refusal(rollout::approve), "not its turn");
        release.countDown();
        assertEnds(RolloutState.PAUSED, rollout);
        assertHas(refusal(() -> rollout.only("b").resume()), "hypha plan approve");
        rollout.pause();
        rollout.resume();
        assertEquals(
                "waits for the approval of wave 2", rollout.await().task("b").detail());
        assertEquals(List.of("b"), rollout.by("ada").approve());
        assertEnds(RolloutState.PAUSED, rollout);
        assertEquals(List.of("a1", "a2", "b1", "b2"), ran);
        assertEquals(Map.of("approved", "true", "by", "ada"), lastDetails(rollout, RolloutEvent.Kind.TASK_RESUMED));
        await(() -> rollout.planEvents(0).getLast().details().getOrDefault("awaitsApproval", ""), "3"::equals);
    }

    @Test
    void waveStartsByItselfAfterItsWait() throws Exception {
        Rollout rollout = submit(
                "a, {name: b, wave: 2}, {name: c, wave: 3}", "waves: [{wave: 2, wait: 50ms}, {wave: 3, wait: 1h}]");
        await(() -> rollout.status().task("c").detail(), it -> it.contains("the end of the wait before wave 3"));
        assertEquals(RolloutState.QUEUED, rollout.status().plan().state());
        assertFalse(ran.contains("c1"));
    }

    @Test
    void planInCodeHasTheSameRules() throws Exception {
        Plan.Builder plan = stages(1).tenant("a").tenant("b", 2, Map.of());
        plan.maxFailures(1).maxRetries(3).waitBefore(2, Duration.ofMinutes(5)).approvalBefore(2);
        assertEquals(
                List.of(
                        "a wave stops when 1 of its tasks has failed",
                        "a task can be retried 3 times",
                        "wave 2 waits for 300s",
                        "wave 2 waits for an approval"),
                rollouts.check(plan.build()).rules());
    }

    @Test
    void gatesMustFitTheWaves() {
        assertHas(
                refusal(() -> submit("a", "waves: [{wave: 1, wait: 1m}, {wave: 2, approval: true}, {wait: 1m}]")),
                "wave 1 is the first",
                "no tenant is in that wave",
                "waves[2].wave is missing");
    }

    @Test
    void retriesAreCountedAndLimited() throws Exception {
        failAt("a2");
        Rollout rollout = submit("a", "max-retries: 1");
        assertEnds(RolloutState.FAILED, rollout);
        failAt("a2");
        rollout.retry(Retry.FROM_CHECKPOINT);
        PlanStatus.TenantStatus task = assertEnds(RolloutState.FAILED, rollout);
        assertHas(task.detail(), "(retry 1 of 1)");
        assertEquals(List.of("cancel", "rollback", "skip"), task.orders());
        assertHas(refusal(() -> rollout.retry(Retry.AFRESH)), "max-retries, which is 1");
        assertHas(lastDetails(rollout, RolloutEvent.Kind.TASK_RETRIED).get("by"), System.getProperty("user.name"));
        assertEquals(
                Map.of("stage", "two", "stagesDone", "1", "stages", "2", "retry", "1"),
                lastDetails(rollout, RolloutEvent.Kind.TASK_FAILED));
        rollout.by("ada").cancel();
        assertEquals(
                Map.of("stage", "two", "stagesDone", "1", "stages", "2", "by", "ada"),
                lastDetails(rollout, RolloutEvent.Kind.TASK_CANCELLED));
    }

    @Test
    void planHasOneEventForEachOfItsStatesAlsoAcrossDrivers() throws Exception {
        List<PlanEvent> consumed = new CopyOnWriteArrayList<>();
        rollouts.consumePlanEvents("mailer", consumed::add);
        CountDownLatch release = holdAt("a1");
        failAt("b1");
        Rollout rollout = submit("a, {name: b, wave: 2}", "");
        await(() -> ran.contains("a1"));
        rollout.pause();
        release.countDown();
        assertEnds(RolloutState.PAUSED, rollout);
        rollout.resume();
        assertEnds(RolloutState.FAILED, rollout);
        driver.close();
        await(() -> Coordination.of(runtime).locks().stream()
                .noneMatch(lock -> lock.name().equals("rollout/driver")));
        rollout.retry(Retry.FROM_CHECKPOINT);
        assertEquals("started paused resumed failed resumed", kinds(rollout.planEvents(0)));
        startDriver();
        assertEnds(RolloutState.COMPLETED, rollout);
        rollout.rollBack();
        await(() -> kinds(consumed), it -> it.endsWith("rolled_back"));
        assertEquals("started paused resumed failed resumed completed rolling_back rolled_back", kinds(consumed));
        assertEquals(rollout.planEvents(0), consumed);
        assertEquals(
                "#8 plan rolled back: tasks=2 rolled back", consumed.getLast().text());
    }
}
