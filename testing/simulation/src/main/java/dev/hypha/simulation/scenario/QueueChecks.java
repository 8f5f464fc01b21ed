package dev.hypha.simulation.scenario;

import dev.hypha.Call;
import dev.hypha.JoinHandle;
import dev.hypha.JoinScope;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.core.Node;
import dev.hypha.simulation.engine.Scheduler;
import dev.hypha.simulation.engine.Trace;
import dev.hypha.testkit.internal.mix.Invariant;
import dev.hypha.testkit.internal.mix.QueueFunctions;
import dev.hypha.testkit.internal.mix.QueueFunctionsCalls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// Sends calls that queue to a calm cluster, and checks in which order they start. The calls of a mix cannot show that,
/// because faults and stalls excuse any order.
final class QueueChecks {
    private static final String WORKER = "a";
    private static final int CALL_MILLIS = 10;
    private static final long ARRIVAL_NANOS = Duration.ofMillis(CALL_MILLIS).toNanos();

    private final Trace trace = Scheduler.current().trace();
    private final Cluster cluster;
    private final Node client;
    private final RandomGenerator random;

    QueueChecks(Cluster cluster, RandomGenerator random) {
        this.cluster = cluster;
        this.client = cluster.up().getLast().node;
        this.random = random;
    }

    /// Runs one of the checks, on a thread of the client.
    void runOne() throws InterruptedException {
        switch (random.nextInt(6)) {
            case 0 -> checkTurns();
            case 1 -> checkPriorities();
            case 2 -> checkRate();
            case 3 -> checkParentsCount();
            case 4 -> checkBarrier();
            default -> checkChain();
        }
    }

    private void require(boolean holds, Invariant invariant, String otherwise, Object evidence) {
        if (!holds) {
            trace.violated(invariant, otherwise, evidence.toString());
        }
    }

    /// The client sends its calls through all workers, and the program of a worker sends its own.
    private void checkTurns() throws InterruptedException {
        List<JoinHandle<long[]>> parents = new ArrayList<>();
        for (NodeProcess each : cluster.workersUp()) {
            parents.add(client.spawn(childrenOf(each.node.id(), 4)));
        }
        long[] ofOther = QueueFunctions.serve(cluster.workersUp().getLast().node, WORKER, 6, CALL_MILLIS);
        long allArrived = ofOther[0];
        TreeMap<Long, Character> starts = new TreeMap<>();
        addStarts(ofOther, 'o', starts);
        for (JoinHandle<long[]> each : parents) {
            allArrived = Math.max(allArrived, each.join()[0]);
            addStarts(each.join(), 'c', starts);
        }
        StringBuilder order = new StringBuilder();
        starts.tailMap(allArrived + ARRIVAL_NANOS).values().forEach(order::append);
        require(!order.toString().matches(".*(cc.*o|oo.*c).*"), Invariant.ORDER, "programs took no turns", order);
    }

    private static Call<long[]> childrenOf(NodeId parent, int count) {
        return QueueFunctionsCalls.servesChildren(WORKER, count, CALL_MILLIS).on(Placement.onNode(parent));
    }

    private void addStarts(long[] times, char program, Map<Long, Character> starts) {
        for (int i = 1; i < times.length; i++) {
            require(
                    i == 1 || times[i - 1] < times[i],
                    Invariant.ORDER,
                    "a call overtook an earlier one",
                    Arrays.toString(times));
            starts.put(times[i], program);
        }
    }

    /// The children have the priority of their parent.
    private void checkPriorities() throws InterruptedException {
        JoinHandle<long[]> urgent = client.spawn(
                childrenOf(cluster.workersUp().getLast().node.id(), 5).priority(1));
        long[] usual = QueueFunctions.serve(client, WORKER, 5, CALL_MILLIS);
        long[] first = urgent.join();
        require(
                Arrays.stream(usual).skip(1).noneMatch(each -> each > first[0] + ARRIVAL_NANOS && each < first[5]),
                Invariant.ORDER,
                "a call passed one of a higher priority",
                Arrays.toString(usual) + Arrays.toString(first));
    }

    private void checkRate() throws InterruptedException {
        Duration period = Duration.ofMillis(50);
        List<Long> starts = new ArrayList<>();
        try (JoinScope<Long> scope = client.<Long>scope(6).rate(2, period)) {
            scope.each(Collections.nCopies(6, 1), millis -> QueueFunctions.servedAt(WORKER, millis))
                    .forEach(each -> starts.add(each.orThrow()));
        }
        Collections.sort(starts);
        for (int i = 2; i < starts.size(); i++) {
            // The caller learns of a start a moment later or sooner.
            boolean isLate = starts.get(i) - starts.get(i - 2) >= period.toNanos() - ARRIVAL_NANOS;
            require(isLate, Invariant.PAUSES, "a scope exceeded its rate", starts);
        }
    }

    /// A node has at most two processors, and the batch ends before its limit has grown by more than a few calls.
    private void checkParentsCount() throws InterruptedException {
        List<Integer> running = parentsOnOneWorker(20, 0);
        require(Collections.max(running) <= 8, Invariant.TREES, "parents did not count for their limit", running);
    }

    private void checkBarrier() throws InterruptedException {
        long start = System.nanoTime();
        var _ = parentsOnOneWorker(8, 8);
        Duration time = Duration.ofNanos(System.nanoTime() - start);
        require(time.toSeconds() < 4, Invariant.TREES, "parents at a barrier did not all start soon", time);
    }

    private List<Integer> parentsOnOneWorker(int count, int meeting) throws InterruptedException {
        Call<Integer> parent = QueueFunctionsCalls.waitsForChild(meeting).on(Placement.onNode(new NodeId(WORKER)));
        List<Integer> running = new ArrayList<>();
        for (JoinHandle<Integer> each :
                Stream.generate(() -> client.spawn(parent)).limit(count).toList()) {
            running.add(each.join());
        }
        return running;
    }

    private void checkChain() throws InterruptedException {
        long start = System.nanoTime();
        int calls = client.spawn(QueueFunctionsCalls.descends(12)).join();
        Duration time = Duration.ofNanos(System.nanoTime() - start);
        require(calls == 25, Invariant.VALUES, "a tree has a wrong result", calls);
        require(time.toMillis() < 300, Invariant.TREES, "parents held back their descendants", time);
    }
}
