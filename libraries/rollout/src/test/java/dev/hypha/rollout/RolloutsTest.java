package dev.hypha.rollout;

import static dev.hypha.testkit.coordination.Eventually.await;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.DistributedRuntime;
import dev.hypha.coordination.Coordination;
import dev.hypha.rollout.internal.PlanCleaner;
import dev.hypha.rollout.internal.PlanStore;
import dev.hypha.rollout.internal.TaskCheckpoints;
import dev.hypha.rollout.spi.Stage;
import dev.hypha.testkit.internal.Provokes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.MDC;

class RolloutsTest extends LocalDriver {
    private static final String ORIGINAL = "# by hand\r\nstage :  0";

    private Path file;

    @BeforeEach
    void writeOriginal() throws IOException {
        file = Files.writeString(folder.resolve("a.properties"), ORIGINAL);
    }

    private Rollout failedAtThree() throws InterruptedException {
        failAt("a3");
        Rollout rollout = rollouts.submit(stages(5).tenant("a").build());
        assertEquals(
                "stage s3: step 2 (probe): as planned",
                assertEnds(RolloutState.FAILED, rollout).detail());
        ran.clear();
        return rollout;
    }

    private long metric(String name) {
        return runtime.services().metrics().read("hypha.rollout." + name).get("");
    }

    @ParameterizedTest
    @CsvSource({"FROM_CHECKPOINT, a3 a4 a5, true", "AFRESH, a1 a2 a3 a4 a5, false"})
    void retryBeginsWhereItIsToldAndKeepsTheFirstSnapshots(Retry from, String expected, String fromCheckpoint)
            throws Exception {
        Rollout rollout = failedAtThree();
        long before = rollout.events(0).getLast().position();
        rollout.retry(from);
        assertTrue(
                assertEnds(RolloutState.COMPLETED, rollout).times().duration().isPresent());
        assertEquals(expected, String.join(" ", ran));
        assertEquals(fromCheckpoint, rollout.events(before).getFirst().details().get("fromCheckpoint"));
        await(() -> store.scopes(""), List.of("rollout/" + rollout.id() + "/a/snapshots")::equals);
        rollout.rollBack();
        assertEnds(RolloutState.ROLLED_BACK, rollout);
        assertEquals(ORIGINAL, Files.readString(file));
        await(() -> store.scopes("").isEmpty());
        assertEquals(
                List.of(1L, 1L, 1L, 0L),
                Stream.of("tasks.failed", "tasks.completed", "rollbacks.completed", "tasks.active")
                        .map(this::metric)
                        .toList());
    }

    @Test
    void changeBySomebodyElseIsOverwrittenOnlyOnOrder() throws Exception {
        Rollout rollout = failedAtThree();
        Files.writeString(file, "stage=mine\n");
        rollout.retry(Retry.FROM_CHECKPOINT);
        assertHas(assertEnds(RolloutState.FAILED, rollout).detail(), "HYP-ROLL-004", "--overwrite");
        assertEquals("stage=mine\n", Files.readString(file));
        rollout.overwriting().retry(Retry.FROM_CHECKPOINT);
        assertEnds(RolloutState.COMPLETED, rollout);
        assertHas(Files.readString(file), "stage=5");
    }

    @Test
    void rollbackThatFailsSaysWhatWasRestoredAndContinues() throws Exception {
        Rollout rollout = failedAtThree();
        failAt("-a2");
        rollout.rollBack();
        assertHas(assertEnds(RolloutState.ROLLBACK_FAILED, rollout).detail(), "restored: s3; not restored: s2, s1");
        assertEquals("# by hand\r\nstage=2\r\nnew1=1\r\nnew2=2\r\n", Files.readString(file));
        rollout.rollBack();
        assertEnds(RolloutState.ROLLED_BACK, rollout);
        assertEquals(List.of("-a3", "-a2", "-a2", "-a1"), ran);
        assertEquals(ORIGINAL, Files.readString(file));
    }

    @Test
    void pauseWaitsForTheStageAndKeepsTheTenantLocked() throws Exception {
        CountDownLatch release = holdAt("a1");
        Rollout first = rollouts.submit(stages(2).tenant("a").build());
        await(() -> first.status().task("a").detail(), "step 2 (probe): held"::equals); // by a heartbeat
        first.pause();
        assertEquals(Optional.of("pause"), first.status().task("a").requested());
        release.countDown();
        assertEquals(
                RolloutState.COMPLETED,
                assertEnds(RolloutState.PAUSED, first).stages().getFirst().state());
        assertThrows(RolloutException.class, first::forget);
        Rollout second = rollouts.submit(stages(1).tenant("A").tenant("b").build());
        await(() -> second.status().task("b").state() == RolloutState.COMPLETED);
        assertEquals(
                "waits for the lock 'tenant a' of the plan " + first.id(),
                second.status().task("A").detail());
        first.cancel();
        assertEnds(RolloutState.COMPLETED, second);
        assertEquals(List.of("a1", "b1", "A1"), ran);
    }

    @Test
    void cancelNeedsNoDriver() throws Exception {
        holdAt("a1");
        Rollout rollout = rollouts.submit(stages(2).tenant("a").tenant("b").build());
        await(() -> ran.contains("a1"));
        driver.close();
        await(() -> Coordination.of(runtime).locks().isEmpty());
        assertEquals(List.of("a", "b"), rollout.cancel());
        assertEquals(Map.of("cancelled", 2), rollout.status().plan().tasks());
        assertEquals(
                Map.of(),
                Coordination.of(runtime)
                        .registers("rollout", String.class)
                        .list("lock/")
                        .all());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void stageWaitsForItsCheckpointUnlessItIsCancelled(boolean cancelled) throws Exception {
        once.put("a1", _ -> storeDown = true);
        Rollout rollout = rollouts.submit(stages(2).tenant("a").build());
        PlanStatus.TenantStatus task = await(
                () -> rollout.status().task("a"),
                it -> it.detail().matches("the checkpoint: waits for the checkpoint store: .*no connection"));
        assertEquals(RolloutState.RUNNING, task.stages().getFirst().state());
        storeDown = cancelled;
        if (cancelled) {
            rollout.cancel();
        }
        assertEnds(cancelled ? RolloutState.CANCELLED : RolloutState.COMPLETED, rollout);
    }

    @Test
    void nextDriverRestoresAllTasksInOneCall() throws Exception {
        Set<String> seen = ConcurrentHashMap.newKeySet();
        List<String> tenants = List.of("a", "b", "c");
        Plan.Builder plan = stages(2).maxConcurrency(3);
        for (String tenant : tenants) {
            plan.tenant(tenant);
            once.put(tenant + 1, context -> context.outputs().put("who", tenant));
            holdAt(tenant + 2);
        }
        Rollout rollout = rollouts.submit(plan.build());
        await(once::isEmpty);
        driver.close();
        tenants.forEach(tenant ->
                once.put(tenant + 2, context -> seen.add(context.outputs().get("who"))));
        startDriver();
        assertEnds(RolloutState.COMPLETED, rollout);
        assertEquals(Set.copyOf(tenants), seen);
        assertEquals(
                List.of("loadAll"),
                storeCalls.stream().filter(call -> call.startsWith("load")).toList());
    }

    @Test
    void lostSnapshotFailsTheRollback() throws Exception {
        Rollout rollout = failedAtThree();
        store.scopes("").forEach(scope -> store.delete(store.list(scope)));
        rollout.retry(Retry.FROM_CHECKPOINT);
        assertHas(assertEnds(RolloutState.FAILED, rollout).detail(), "HYP-ROLL-007", "retry afresh");
        rollout.rollBack();
        assertHas(assertEnds(RolloutState.ROLLBACK_FAILED, rollout).detail(), "HYP-ROLL-007", "restored: nothing");
    }

    @Test
    void stepThatHangsFailsAtItsTimeout() throws Exception {
        holdAt("slow");
        Plan plan = stages(0)
                .tenant("a")
                .stage(Stage.named("s").step("probe", Map.of("label", "slow", "timeout", "50ms")))
                .build();
        assertHas(assertEnds(RolloutState.FAILED, rollouts.submit(plan)).detail(), "timeout of 50 ms");
    }

    @Test
    void lastGoodVersionFollowsCompletionAndRollback() throws Exception {
        assertEnds(
                RolloutState.COMPLETED,
                rollouts.submit(stages(1).setting("version", "1").tenant("a").build()));
        failAt("a2");
        Rollout next =
                rollouts.submit(stages(2).setting("version", "2").tenant("a").build());
        assertEquals(Optional.of("1"), assertEnds(RolloutState.FAILED, next).lastGoodVersion());
        next.retry(Retry.FROM_CHECKPOINT);
        assertEquals(Optional.of("2"), assertEnds(RolloutState.COMPLETED, next).lastGoodVersion());
        next.rollBack();
        assertEquals(
                Optional.of("1"), assertEnds(RolloutState.ROLLED_BACK, next).lastGoodVersion());
    }

    @Test
    void logsOfAStepCarryItsPlace() throws Exception {
        CompletableFuture<Map<String, String>> context = new CompletableFuture<>();
        once.put("a2", _ -> context.complete(MDC.getCopyOfContextMap()));
        String id = rollouts.submit(stages(2).tenant("a").build()).id();
        assertEquals(Map.of("plan", id, "task", id + "/a", "tenant", "a", "stage", "s2"), context.get());
        assertNull(MDC.get("plan"));
    }

    @Test
    @Provokes("IllegalStateException: as planned")
    void consumerThatFailsAfterItsEffectGetsOnlyThatEventAgain() throws Exception {
        List<Long> deliveries = new CopyOnWriteArrayList<>();
        Set<String> effects = ConcurrentHashMap.newKeySet();
        rollouts.consume("mailer", event -> {
            deliveries.add(event.sequence());
            if (effects.add(event.id()) && event.sequence() == 3) {
                throw new IllegalStateException("as planned");
            }
        });
        rollouts.submit(stages(1).tenant("a").build());
        await(() -> effects.size() == 5);
        assertEquals(List.of(1L, 2L, 3L, 3L, 4L, 5L), deliveries);
    }

    @Test
    void largePlanIsStoredOnceAndTakesOrdersWhileItRuns() throws Exception {
        Plan.Builder plan = stages(0)
                .stage(Stage.named("s").step("probe", Map.of("label", "${tenant}")))
                .maxConcurrency(8);
        IntStream.range(0, 500).forEach(i -> plan.tenant("t" + i));
        Rollout rollout = rollouts.submit(plan.build(), "key");
        await(() -> ran.size() > 20);
        assertEquals(500, rollout.rollBack().size());
        assertEquals(rollout.id(), rollouts.submit(plan.build(), "key").id());
        assertEnds(RolloutState.ROLLED_BACK, rollout);
        assertEquals(
                ran.size(),
                2
                        * ran.stream()
                                .filter(label -> label.startsWith("-"))
                                .distinct()
                                .count());
    }

    @Test
    void planWithoutRoomIsRefusedBeforeAnythingIsStored() throws Exception {
        Coordination.of(runtime).registers("rollout", Long.class).put("reserved-bytes", 24L << 20);
        assertEquals(
                RolloutException.Kind.FULL,
                assertThrows(
                                RolloutException.class,
                                () -> rollouts.submit(stages(1).tenant("a").build()))
                        .kind());
        assertEquals(
                Map.of(),
                Coordination.of(runtime)
                        .registers("rollout", Object.class)
                        .list("state/")
                        .all());
    }

    @Test
    void oldEventsAndPlansAreDeleted() throws Exception {
        Rollout rollout = failedAtThree();
        PlanCleaner cleaner = new PlanCleaner(new PlanStore(Coordination.of(runtime)), new TaskCheckpoints(store));
        Instant later = Instant.now().plus(Duration.ofDays(31));
        cleaner.sweep(later, 700);
        assertEquals(
                List.of(8L, 9L),
                rollout.events(0).stream().map(RolloutEvent::sequence).toList());
        rollout.cancel(); // a failed plan was kept
        cleaner.sweep(later, 700);
        await(
                () -> Coordination.of(runtime)
                        .registers("rollout", Object.class)
                        .list("")
                        .all()
                        .keySet(),
                Set.of("heartbeat", "reserved-bytes")::equals);
        assertEquals(
                0,
                Coordination.of(runtime)
                        .registers("rollout", Long.class)
                        .get("reserved-bytes")
                        .orElseThrow()
                        .value());
        assertEquals(List.of(), store.scopes(""));
    }

    @Test
    void configurationAloneStartsALocalDriver() throws Exception {
        Path config = Files.writeString(
                folder.resolve("node.yaml"),
                "{mode: local, checkpoint: {store: memory}, rollout: {drive: true, allow: '%s', settings: {health: {type: none}}}}"
                        .formatted(folder));
        try (DistributedRuntime configured = DistributedRuntime.open(config)) {
            assertEnds(
                    RolloutState.COMPLETED,
                    Rollouts.of(configured)
                            .submit(Plan.named("p")
                                    .tenant("a")
                                    .stage(Stage.named("s")
                                            .step(
                                                    "set-configuration",
                                                    Map.of("target", file.toString(), "content", "new")))
                                    .build()));
        }
        assertEquals("new", Files.readString(file));
    }
}
