package dev.hypha.samples.rollout;

import static dev.hypha.testkit.coordination.Eventually.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.coordination.Coordination;
import dev.hypha.rollout.Plan;
import dev.hypha.rollout.PlanStatus;
import dev.hypha.rollout.Retry;
import dev.hypha.rollout.Rollout;
import dev.hypha.rollout.RolloutEvent;
import dev.hypha.rollout.RolloutState;
import dev.hypha.rollout.Rollouts;
import dev.hypha.rollout.spi.Stage;
import dev.hypha.samples.workers.CoordinatedWorkers;
import dev.hypha.samples.workers.WorkerProcess;
import dev.hypha.system.SampleJvms;
import dev.hypha.testkit.internal.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Three processes with Raft, each a candidate for the driver. The build runs short forms; `./hypha trial` runs the
/// full ones with the default takeover, and judges their times.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 30, unit = TimeUnit.MINUTES)
@ExtendWith(SampleJvms.class)
@Tag("trial")
@Tag("long")
@Tag("timed")
class RolloutTrialTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private CoordinatedWorkers workers;
    private Coordination coordination;
    private Rollouts rollouts;
    private Path root;
    private Path folder;

    private final List<String> missedLimits = new ArrayList<>();

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        root = temporary;
        workers = CoordinatedWorkers.withRaft(
                "trial",
                3,
                "checkpoint.store=file",
                "checkpoint.path=" + root.resolve("store"),
                "labels.pool=old",
                "rollout.drive=true",
                "rollout.allow=nodes,http://127.0.0.1:*," + root,
                "rollout.takeover=" + (Trial.FULL ? "8s" : "3s"));
        coordination = Coordination.of(workers.client()).within(MINUTE);
        rollouts = Rollouts.of(workers.client()).within(MINUTE);
    }

    @BeforeEach
    void freshFolder() throws Exception {
        folder = Files.createTempDirectory(root, "test");
        String unusedDriver = driver();
    }

    /// A scenario that stopped at a missed limit would leave its plan with the tenant's lock, and fail all later ones.
    @AfterEach
    void limitsWereKept() {
        List<String> missed = List.copyOf(missedLimits);
        missedLimits.clear();
        assertEquals(List.of(), missed, "these took too long");
    }

    @AfterAll
    void stop() {
        workers.close();
    }

    /// Waits until the cluster is whole.
    private String driver() throws Exception {
        await(
                coordination::topology,
                it -> it.leader().isPresent() && it.problems().isEmpty());
        return await(
                        () -> coordination.locks().stream()
                                .filter(lock -> lock.name().equals("rollout/driver"))
                                .findAny(),
                        Optional::isPresent)
                .orElseThrow()
                .holder()
                .node()
                .name();
    }

    private Plan.Builder plan(int stages, int steps, String... stops) throws IOException {
        for (String point : stops) {
            Files.createFile(folder.resolve("stop-" + point));
        }
        Plan.Builder plan = Plan.named("trial").setting("health", "none");
        for (int i = 1; i <= stages; i++) {
            plan.stage(new Stage(
                    "s" + i,
                    Collections.nCopies(steps, Map.of("type", "traced", "folder", folder.toString())),
                    Map.of()));
        }
        return plan;
    }

    private Path reach(String point) throws Exception {
        return await(() -> folder.resolve("reached-" + point), Files::exists);
    }

    private List<String> effects(Rollout rollout) throws IOException {
        return Files.readAllLines(folder.resolve("effects")).stream()
                .map(key -> key.replace(rollout.id() + "/t/1/", ""))
                .toList();
    }

    private static long count(Rollout rollout, RolloutEvent.Kind kind) throws InterruptedException {
        return rollout.events(0).stream().filter(event -> event.kind() == kind).count();
    }

    private static void assertEnds(RolloutState expected, Rollout rollout) throws Exception {
        PlanStatus status = await(rollout::status, it -> !it.plan().state().isActive());
        assertEquals(expected, status.plan().state(), status::toString);
    }

    private void limit(String what, long since, int seconds) {
        if (!Trial.keepsLimit("seconds until " + what, Trial.secondsSince(since), seconds)) {
            missedLimits.add(what);
        }
    }

    @Test
    void driverKilledAtEveryStep() throws Exception {
        List<String> places = IntStream.range(0, 20)
                .mapToObj(i -> (i / 4 + 1) + "." + (i % 4 + 1))
                .toList();
        List<String> points = Trial.FULL
                ? places.stream()
                        .flatMap(place -> Stream.of("before-" + place, "after-" + place))
                        .toList()
                : List.of("before-2.1", "after-3.4");
        Rollout rollout = rollouts.submit(
                plan(5, 4, points.toArray(String[]::new)).tenant("t").build());
        for (String point : points) {
            reach(point);
            String driver = driver();
            long before = count(rollout, RolloutEvent.Kind.TASK_TAKEN_OVER);
            long killed = System.nanoTime();
            workers.killAndRestart(driver);
            await(() -> count(rollout, RolloutEvent.Kind.TASK_TAKEN_OVER) > before
                    || !rollout.status().plan().state().isActive());
            limit("another node continues " + point, killed, 15);
        }
        assertEnds(RolloutState.COMPLETED, rollout);
        List<String> effects = effects(rollout);
        assertEquals(places, effects.stream().distinct().toList());
        assertEquals(effects.stream().sorted().toList(), effects);
        assertTrue(
                Collections.frequency(effects, "3.4") > 1
                        && effects.size() <= 20 + count(rollout, RolloutEvent.Kind.TASK_TAKEN_OVER),
                effects::toString);
        assertEquals(5, count(rollout, RolloutEvent.Kind.STAGE_STARTED));
        assertEquals("x".repeat(20), Files.readString(folder.resolve("outputs")));
    }

    @Test
    void driverPausedIsSucceededAndRefused() throws Exception {
        Rollout rollout = rollouts.submit(plan(2, 1, "before-1.1").tenant("t").build());
        Path held = reach("before-1.1");
        WorkerProcess old = workers.named(driver());
        old.pause();
        assertEnds(RolloutState.COMPLETED, rollout);
        List<RolloutEvent> events = rollout.events(0);
        Thread.sleep(Trial.FULL ? MINUTE : Duration.ZERO);
        Files.delete(held);
        old.resume();
        await(() -> Files.exists(folder.resolve("refused")));
        assertEquals(events, rollout.events(0));
    }

    @Test
    void planPausedSurvivesARestartOfAllNodes() throws Exception {
        Rollout rollout = rollouts.submit(plan(2, 2, "before-1.1").tenant("t").build());
        Path held = reach("before-1.1");
        rollout.pause();
        Files.delete(held);
        assertEnds(RolloutState.PAUSED, rollout);
        for (String name : workers.names()) {
            workers.named(name).killAndWait();
        }
        for (String name : workers.names()) {
            workers.restart(name);
        }
        assertEnds(RolloutState.PAUSED, rollout);
        assertEquals(List.of("1.1", "1.2"), effects(rollout));
        rollout.resume();
        assertEnds(RolloutState.COMPLETED, rollout);
        assertEquals("xxxx", Files.readString(folder.resolve("outputs")));
    }

    @Test
    void planCancelledWithoutItsDriverIsRolledBackThroughAKill() throws Exception {
        Path file = Files.writeString(folder.resolve("app.properties"), "# old\r\na : 0");
        Plan.Builder plan = plan(0, 0, "before-3.2", "restore-2.2").tenant("t");
        for (int i = 1; i <= 5; i++) {
            plan.stage(Stage.named("s" + i)
                    .step("set-configuration", Map.of("target", file.toString(), "set", Map.of("a", i, "new" + i, i)))
                    .step("traced", Map.of("folder", folder.toString())));
        }
        Rollout rollout = rollouts.submit(plan.build());
        reach("before-3.2");
        String driver = driver();
        long killed = System.nanoTime();
        rollout.cancel();
        workers.killAndRestart(driver);
        assertEnds(RolloutState.CANCELLED, rollout);
        limit("a task without a driver is cancelled", killed, 10);
        rollout.rollBack();
        reach("restore-2.2");
        workers.killAndRestart(driver());
        assertEnds(RolloutState.ROLLED_BACK, rollout);
        assertEquals("# old\r\na : 0", Files.readString(file));
        assertEquals(
                List.of("s3", "s2", "s1"),
                rollout.events(0).stream()
                        .filter(event -> event.kind() == RolloutEvent.Kind.STAGE_ROLLED_BACK)
                        .map(event -> event.details().get("stage"))
                        .toList());
    }

    @Test
    void planFailedMeetsAConflictAndADeadStoreOnOtherDrivers() throws Exception {
        try (TenantService service = new TenantService("version=1", 100)) {
            Path file = folder.resolve("app.json");
            Rollout rollout = rollouts.submit(plan(1, 1)
                    .tenant("t")
                    .stage(Stage.named("s2")
                            .step("set-configuration", Map.of("target", file.toString(), "set", Map.of("a", 1))))
                    .stage(Stage.named("s3")
                            .step("traced", Map.of("folder", folder.toString()))
                            .checking(Map.of(
                                    "type",
                                    "http",
                                    "instances",
                                    service.address(),
                                    "version",
                                    2,
                                    "timeout",
                                    "30s",
                                    "interval",
                                    Trial.FULL ? "3s" : "1ms")))
                    .build());
            assertTrue(rollout.await().task("t").detail().matches(".*poll 10 of 10.*it has version 1, not 2"));
            Files.writeString(file, "{}");
            if (Trial.FULL) {
                workers.killAndRestart(driver());
            }
            rollout.retry(Retry.FROM_CHECKPOINT);
            assertTrue(rollout.await().task("t").detail().contains("HYP-ROLL-004"));

            // A fix overtakes the failed plan, and waits for a store that is away.
            Path away = Files.move(root.resolve("store"), root.resolve("away"));
            Files.createFile(root.resolve("store"));
            Rollout fix = rollouts.submit(plan(0, 0)
                    .tenant("t")
                    .stage(Stage.named("fix")
                            .step(
                                    "set-configuration",
                                    Map.of("target", service.address() + "/config", "content", "version=2")))
                    .build());
            await(() -> fix.status().task("t").detail(), text -> text.contains("waits for the checkpoint store"));
            workers.named(driver()).killAndWait();
            await(() -> count(fix, RolloutEvent.Kind.TASK_TAKEN_OVER) > 0);
            assertEquals("version=1", new String(service.configuration(), UTF_8));
            Files.move(
                    Files.createSymbolicLink(root.resolve("back"), away),
                    root.resolve("store"),
                    StandardCopyOption.ATOMIC_MOVE);
            restartEnded(); // a node does not start without its store
            assertEnds(RolloutState.COMPLETED, fix);

            rollout.overwriting().retry(Retry.FROM_CHECKPOINT);
            assertEnds(RolloutState.COMPLETED, rollout);
            assertEquals(
                    List.of("1.1", "3.1", rollout.id() + "/t/3/3.1"),
                    effects(rollout).stream().distinct().toList());
        }
    }

    @Test
    void plansOfThreeNodesShareFourSlotsInOrder() throws Exception {
        List<Rollout> all = new ArrayList<>();
        for (int i = 0; i < Trial.size(24, 100); i++) {
            String text = plan(2, 1, i < 4 ? new String[] {"before-1.1"} : new String[0])
                    .queue("shared")
                    .maxConcurrency(4)
                    .tenant("t" + i)
                    .build()
                    .text();
            all.add(rollouts.find(workers.client()
                    .spawn(TrialStepsCalls.submit(text)
                            .on(Placement.onNode(new NodeId(workers.names().get(i % 3)))))
                    .join()));
            await(() -> Files.notExists(folder.resolve("stop-before-1.1")));
        }
        for (int kill = 0; kill < Trial.size(1, 3); kill++) {
            workers.killAndRestart(driver());
            all.get(10 * (kill + 1)).await();
        }
        List<RolloutEvent> events = new ArrayList<>();
        for (Rollout each : all) {
            assertEnds(RolloutState.COMPLETED, each);
            events.addAll(each.events(0));
        }
        events.sort(Comparator.comparingLong(RolloutEvent::position));
        assertEquals(
                all.stream().map(Rollout::id).toList(),
                events.stream()
                        .filter(event -> event.kind() == RolloutEvent.Kind.TASK_STARTED)
                        .map(RolloutEvent::plan)
                        .toList());
        assertEquals(
                Optional.of(4),
                events.stream()
                        .map(event -> Map.of(RolloutEvent.Kind.TASK_STARTED, 1, RolloutEvent.Kind.TASK_COMPLETED, -1)
                                .getOrDefault(event.kind(), 0))
                        .gather(Gatherers.scan(() -> 0, Integer::sum))
                        .max(Integer::compare));
    }

    @Test
    @EnabledIfSystemProperty(
            named = Trial.PROPERTY,
            matches = "true",
            disabledReason = "RolloutsTest has the short form")
    void consumerKilledAfterItsEffectGetsTheEventAgain() throws Exception {
        Rollout rollout = rollouts.submit(plan(1, 1).tenant("t").build());
        assertEnds(RolloutState.COMPLETED, rollout);
        workers.client().spawnEverywhere(TrialStepsCalls.consume(rollout.id(), folder.toString()));
        await(() -> Files.exists(folder.resolve("deliveries")));
        await(() -> Files.readString(folder.resolve("deliveries")), "1 2 3 3-dropped 4 5 "::equals);
        restartEnded();
    }

    @Test
    void nodesAreReplacedOneByOneIncludingTheDriver() throws Exception {
        List<Long> old =
                workers.names().stream().map(name -> workers.named(name).pid()).toList();
        Rollout rollout = rollouts.submit(plan(0, 0)
                .tenant("cluster")
                .stage(Stage.named("replace").step("replace-nodes", Map.of("selector", "pool = old", "keep", 2)))
                .build());
        for (int i = 0; i < 3; i++) {
            await(
                    () -> workers.names().stream()
                                    .filter(name -> workers.named(name).isAlive())
                                    .count() + " run: " + rollout.status().tasks(),
                    text -> text.startsWith("2"));
            restartEnded();
        }
        assertEnds(RolloutState.COMPLETED, rollout);
        assertTrue(workers.names().stream()
                .map(workers::named)
                .allMatch(worker -> worker.isAlive() && !old.contains(worker.pid())));
    }

    private void restartEnded() throws Exception {
        workers.restart(workers.names().stream()
                .filter(name -> !workers.named(name).isAlive())
                .findAny()
                .orElseThrow());
    }
}
