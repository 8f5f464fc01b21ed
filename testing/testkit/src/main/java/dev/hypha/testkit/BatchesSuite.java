package dev.hypha.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.JoinScope;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.RetryPolicy;
import dev.hypha.Strategy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// With default settings, a cluster runs calls that compute like one pool of threads, and any number that wait.
abstract class BatchesSuite extends ContractSuite {
    private static final int PROCESSORS = Runtime.getRuntime().availableProcessors();
    private static final int BATCH = 10;

    private final List<Probe> probes = new ArrayList<>();

    private Probe probe() {
        probes.add(Probe.create());
        return probes.getLast();
    }

    private Probe openProbe() {
        Probe probe = probe();
        probe.open();
        return probe;
    }

    @AfterEach
    final void endComputing() {
        probes.forEach(Probe::open);
    }

    /// Workers that abandon no call within a test.
    private static FixtureSpec patient(int workers) {
        return FixtureSpec.of(workers).cancelGrace(Duration.ofMinutes(5));
    }

    private static <R> List<JoinHandle<R>> many(int calls, IntFunction<JoinHandle<R>> spawning) {
        return IntStream.range(0, calls).mapToObj(spawning).toList();
    }

    /// Lets calls compute on all processors of a worker, until the returned probe is opened.
    private Probe occupy(ClusterFixture cluster, NodeId worker) throws InterruptedException {
        return occupy(cluster, worker, probe -> BatchFunctionsCalls.computes(probe.name(), "computes"));
    }

    private Probe occupy(ClusterFixture cluster, NodeId worker, Function<Probe, Call<?>> call)
            throws InterruptedException {
        Probe probe = probe();
        var _ = many(PROCESSORS, _ -> spawnOn(cluster, worker, call.apply(probe)));
        probe.await("computes", PROCESSORS);
        // A call that lacks a carrier thread also times out as queued. The node adds one once it counts these.
        Probe carrier = probe();
        Thread.startVirtualThread(() -> carrier.mark("runs"));
        carrier.await("runs", 1);
        awaitQueue(cluster, worker, call.apply(probe));
        return probe;
    }

    /// Waits until the caller has learned that a new call waits at a worker, and so the same of all earlier ones.
    private static void awaitQueue(ClusterFixture cluster, NodeId worker, Call<?> call) throws InterruptedException {
        awaitTimeoutIn(Failure.TimedOut.Phase.QUEUED, limit -> spawnOn(cluster, worker, call.within(limit)));
    }

    private static void awaitQueue(ClusterFixture cluster, NodeId worker, Probe occupying) throws InterruptedException {
        awaitQueue(cluster, worker, BatchFunctionsCalls.computes(occupying.name(), "computes"));
    }

    private static void assertEachOnce(Probe probe, int marks) throws InterruptedException {
        probe.await(marks + " marks", () -> probe.marks().size() >= marks);
        assertEquals(marks, probe.marks().size());
        assertEquals(marks, probe.marks().stream().distinct().count());
    }

    @Test
    void aBurstIsDividedEvenly() throws InterruptedException {
        ClusterFixture cluster = severalWorkers(patient(2));
        for (int round = 0; round < 5; round++) {
            Probe probe = probe();
            var calls = many(100, _ -> spawn(cluster, BatchFunctionsCalls.together(probe.name(), "call")));
            probe.await("all calls", () -> probe.marks().size() == calls.size());
            probe.open();
            for (JoinHandle<Void> each : calls) {
                result(each);
            }
            if (round > 0) { // calls may move while the first ones load classes
                assertEquals(
                        50, probe.count("call 1 " + cluster.workers().getFirst().name()), 15);
            }
        }
    }

    @Test
    void onlyCallsThatComputeWaitForProcessors() throws InterruptedException {
        ClusterFixture cluster = cluster(patient(1).concurrency(PROCESSORS + 4 * BATCH));
        NodeId worker = cluster.workers().getFirst();
        Probe occupying = occupy(cluster, worker);
        Probe batch = openProbe();
        var calls = many(8 * BATCH, i -> spawn(cluster, BatchFunctionsCalls.computes(batch.name(), "call " + i)));
        awaitQueue(cluster, worker, occupying);

        assertEquals(3, result(spawn(cluster, ContractFunctionsCalls.add(1, 2))));
        Probe others = probe();
        var _ = many(2 * BATCH, _ -> spawn(cluster, ContractFunctionsCalls.blocks(others.name())));
        others.await("started", 2 * BATCH);
        Thread.startVirtualThread(() -> others.mark("a thread of the application"));
        others.await("a thread of the application", 1);
        calls.getFirst().cancel();
        assertEquals(new Failure.Cancelled(false, false), failure(calls.getFirst()));
        assertEquals(List.of(), batch.marks());

        occupying.open();
        assertEachOnce(batch, calls.size() - 1);
    }

    @Test
    void aFreeProcessorGoesToTheHighestPriority() throws InterruptedException {
        ClusterFixture cluster = cluster(patient(1));
        NodeId worker = cluster.workers().getFirst();
        Probe occupying = occupy(cluster, worker);
        Probe batch = probe();
        var _ = many(BATCH * PROCESSORS, _ -> spawn(cluster, BatchFunctionsCalls.computes(batch.name(), "usual")));
        var _ = spawn(
                cluster, BatchFunctionsCalls.computes(batch.name(), "urgent").priority(1));
        awaitQueue(cluster, worker, occupying);
        occupying.open();
        batch.await("urgent", 1);
        assertTrue(batch.count("usual") < 2 * PROCESSORS, () -> batch.marks().toString());
    }

    @Test
    void anIdleWorkerTakesTheCallsOfLoopsScopesParentsAndDetachedOnes() throws InterruptedException {
        ClusterFixture cluster = severalWorkers(patient(2));
        NodeId slow = cluster.workers().getFirst();
        NodeId other = cluster.workers().getLast();
        var _ = occupy(cluster, slow);
        Probe occupying = occupy(cluster, other);
        Probe batch = openProbe();
        JoinHandle<Void> parent = spawnOn(cluster, slow, BatchFunctionsCalls.spawnsBatch(batch.name(), 4 * BATCH));
        try (JoinScope<String> scope = cluster.caller().scope(BATCH)) {
            List<JoinHandle<String>> calls = new ArrayList<>();
            for (int i = 0; i < BATCH; i++) {
                calls.add(spawn(cluster, BatchFunctionsCalls.computes(batch.name(), "loop " + i)));
                calls.add(scope.spawn(
                        BatchFunctionsCalls.computes(batch.name(), "scope " + i).on(WORKERS)));
                cluster.caller()
                        .detach(BatchFunctionsCalls.computes(batch.name(), "detached " + i)
                                .on(WORKERS));
            }
            batch.await("spawned", 1);
            occupying.open();
            assertEachOnce(batch, 7 * BATCH + 1);
            for (JoinHandle<String> each : calls) {
                assertEquals(other.name(), result(each));
            }
        }
        result(parent);
    }

    @Test
    void callsThatHaveNotBegunAreNotLostWithTheirWorker() throws InterruptedException {
        ClusterFixture cluster = severalWorkers(patient(2));
        NodeId victim = cluster.workers().getFirst();
        NodeId other = cluster.workers().getLast();
        Probe onVictim = occupy(cluster, victim);
        Probe onOther = occupy(cluster, other);
        var _ = spawnOn(cluster, other, BatchFunctionsCalls.computes(onOther.name(), "keeps it busy"));
        Probe batch = openProbe();
        var calls = many(2 * BATCH, i -> spawn(cluster, BatchFunctionsCalls.computes(batch.name(), "call " + i)));
        awaitQueue(cluster, victim, onVictim);
        awaitQueue(cluster, victim, onVictim); // also for those whose threads ran after that of the first
        cluster.kill(victim);
        onOther.open();
        for (JoinHandle<String> each : calls) {
            assertEquals(other.name(), result(each));
        }
        assertEachOnce(batch, calls.size());
    }

    @Test
    void callsThatComputeAndThenWaitForEachOtherAllRun() throws InterruptedException {
        ClusterFixture cluster = cluster(patient(1));
        Probe meeting = probe();
        Probe computing = occupy(
                cluster,
                cluster.workers().getFirst(),
                it -> BatchFunctionsCalls.computesAndWaits(it.name(), meeting.name()));
        var calls =
                many(200, _ -> spawn(cluster, BatchFunctionsCalls.computesAndWaits(computing.name(), meeting.name())));
        computing.open();
        meeting.await("waits", PROCESSORS + calls.size());
    }

    @Test
    void aWorkerWhoseProcessorsAbandonedCallsHoldIsAvoidedUntilTheyEnd() throws InterruptedException {
        ClusterFixture cluster = severalWorkers(
                FixtureSpec.of(2).cancelGrace(Duration.ofMillis(50)).labels(List.of(Map.of("best", ""))));
        NodeId stuck = cluster.workers().getFirst();
        Call<String> later =
                BatchFunctionsCalls.computes(openProbe().name(), "later").on(WORKERS.preferring(100, "best"));
        Probe endless = probe();
        var calls = many(
                PROCESSORS, _ -> spawnOn(cluster, stuck, BatchFunctionsCalls.computes(endless.name(), "computes")));
        endless.await("computes", PROCESSORS);
        calls.forEach(JoinHandle::cancel);

        endless.await(
                "other choice", () -> !cluster.caller().explain(later).chosen().equals(Optional.of(stuck)));
        assertEquals(stuck.name(), result(spawnOn(cluster, stuck, later)), "a call without a choice still runs");
        endless.open();
        endless.await(
                "first choice", () -> cluster.caller().explain(later).chosen().equals(Optional.of(stuck)));
    }

    @Test
    void callsThatHaveLostWorkersTogetherAreRetriedApart() throws InterruptedException {
        List<Map<String, String>> labels = List.of(Map.of("first", ""), Map.of("second", ""), Map.of("third", ""));
        ClusterFixture cluster = severalWorkers(patient(4).labels(labels));
        Placement together = WORKERS.preferring(90, "first")
                .preferring(60, "second")
                .preferring(30, "third")
                .by(Strategy.roundRobin());
        Probe probe = probe();
        var calls = many(
                BATCH,
                _ -> cluster.caller()
                        .spawn(BatchFunctionsCalls.attempts(probe.name(), "call")
                                .on(together)
                                .retrying(RetryPolicy.upTo(5))));
        for (int attempt = 1; attempt <= 2; attempt++) {
            NodeId worker = cluster.workers().get(attempt - 1);
            probe.await("call " + attempt + " " + worker.name(), BATCH);
            cluster.kill(worker);
        }
        probe.await("call 3 " + cluster.workers().get(2).name(), 1);
        probe.await("call 3 " + cluster.workers().get(3).name(), 1);
        cluster.kill(cluster.workers().get(2));
        probe.await("an outcome", () -> calls.stream().anyMatch(JoinHandle::isDone));
        JoinHandle<Void> bad =
                calls.stream().filter(JoinHandle::isDone).findFirst().orElseThrow();
        probe.open();
        assertInstanceOf(Failure.Poisoned.class, failure(bad));
        for (JoinHandle<Void> each : calls) {
            if (!each.equals(bad)) {
                result(each);
            }
        }
    }
}
