package dev.hypha.simulation.scenario;

import dev.hypha.JoinHandle;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.core.internal.callee.TaskFolder;
import dev.hypha.simulation.engine.Scheduler;
import dev.hypha.simulation.engine.Trace;
import dev.hypha.simulation.standins.Buffers;
import dev.hypha.simulation.standins.Disks;
import dev.hypha.spi.internal.NodeFolder;
import dev.hypha.testkit.internal.mix.CallEvent;
import dev.hypha.testkit.internal.mix.CallHistory;
import dev.hypha.testkit.internal.mix.Checker;
import dev.hypha.testkit.internal.mix.Circumstances;
import dev.hypha.testkit.internal.mix.Feature;
import dev.hypha.testkit.internal.mix.Invariant;
import dev.hypha.testkit.internal.mix.Mix;
import dev.hypha.testkit.internal.mix.MixCaller;
import dev.hypha.testkit.internal.mix.MixHost;
import dev.hypha.testkit.internal.mix.Plan;
import dev.hypha.testkit.internal.mix.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// The story of one seed.
public final class Scenario implements Callable<Integer> {
    private static final int CALLS_PER_CALLER_MAX = 11;
    private static final int FAULTS_MAX = 3;
    private static final int CALLS_AFTER_RECOVERY = 3;

    private final Scheduler scheduler = Scheduler.current();
    private final Trace trace = scheduler.trace();
    private final Journal journal = new Journal();
    private final SplittableRandom random;
    private final Mix mix;
    private final Cluster cluster;
    private int calls;

    private interface Program {
        void run() throws InterruptedException;
    }

    /// Draws the mix and the cluster.
    public Scenario(long seed) {
        random = new SplittableRandom(seed).split();
        mix = Mix.of(seed);
        cluster = new Cluster(Shape.draw(random), journal);
    }

    /// Runs the seed, and tells the trace all violations.
    ///
    /// @return the number of calls
    @Override
    public Integer call() throws InterruptedException {
        try {
            return run();
        } finally {
            NodeFolder.closeAll();
            Disks.delete();
        }
    }

    private int run() throws InterruptedException {
        trace.add(mix::toString);
        trace.add(cluster.shape::toString);
        MixHost.install(journal);
        cluster.startAll();
        Thread.sleep(25); // so the points of idle nodes are not new after a fault

        if (AttemptChecks.fit(cluster.shape) && random.nextInt(8) == 0) {
            start(cluster.up().getLast(), new AttemptChecks(cluster, random.split())::runOne)
                    .join();
            awaitRest(List.of());
        }
        if (!cluster.shape.mayRefuse() && random.nextInt(8) == 0) {
            start(cluster.up().getLast(), new QueueChecks(cluster, random.split())::runOne)
                    .join();
        }
        if (mix.stressed().contains(Feature.COMPUTING)) {
            teachComputing();
        }

        scheduler.stalls().enable(true);
        List<Thread> callers = new ArrayList<>(List.of(
                startCaller(cluster.up().getFirst()), startCaller(cluster.up().getLast())));
        Faults faults = new Faults(cluster, journal, mix, random.split());
        // A fault on any node excuses a wait, so long functions are of most use without one.
        boolean isCalm = random.nextInt(5) < (mix.used().contains(Feature.LONG) ? 3 : 1);
        for (int left = isCalm ? 0 : 1 + random.nextInt(FAULTS_MAX); left > 0; left--) {
            faults.injectOne();
        }
        awaitRest(callers);
        if (!isCalm && cluster.isWhole()) {
            callers.add(callAfterRecovery());
            awaitRest(callers);
        }

        held().forEach(trace::violated);
        callers.stream()
                .filter(Thread::isAlive)
                .forEach(each ->
                        trace.violated(Invariant.NO_WAITING, "a caller hangs", Trace.frames(each.getStackTrace())));
        Map<String, CallHistory> histories = CallHistory.of(mix, journal.events);
        Checker.check(histories, call -> journal.around(call, histories)).forEach(trace::violated);
        new TimeChecker(histories, journal, cluster.workersUp()).check();
        if (cluster.shape.grace().equals(Shape.AMPLE_GRACE) && cluster.hasAllProcesses()) {
            histories.values().forEach(this::checkGrace);
        }
        checkFolders();
        checkBuffers();
        return (int) journal.events.stream()
                .filter(each -> each.kind() == CallEvent.Kind.SPAWNED)
                .count();
    }

    /// Between live nodes, only a call that nobody wants any more may be given up within the grace.
    private void checkGrace(CallHistory call) {
        boolean mayBeUnwanted = Stream.of(Feature.CANCELS, Feature.SCOPES).anyMatch(call.plan()::has)
                || call.plan().parent().isPresent();
        boolean mayFindNoNode = Stream.of(
                        Circumstances.Trouble.FULL_NODE, Circumstances.Trouble.TAINT, Circumstances.Trouble.FENCE)
                .anyMatch(journal.incidents::has);
        if (!mayBeUnwanted
                && !(mayFindNoNode && call.plan().has(Feature.RETRIES))
                && call.all(CallEvent.Kind.FAILED).stream()
                        .anyMatch(each -> each.detail().startsWith("Lost"))) {
            trace.violated(call.violates(Invariant.NO_LOSS, "Lost within the grace"));
        }
    }

    /// Calls wait for a processor only once their node has seen their function compute.
    private void teachComputing() throws InterruptedException {
        NodeProcess client = cluster.up().getLast();
        Thread teacher = start(client, () -> {
            List<JoinHandle<?>> lessons = new ArrayList<>();
            for (int i = 0; i < 2 * cluster.shape.workers(); i++) {
                lessons.addAll(new MixCaller(client.node).spawn(mix.plan(Plan.LESSON + i)));
            }
            for (JoinHandle<?> each : lessons) {
                var _ = each.outcome();
            }
        });
        teacher.join();
    }

    /// No fault excuses these calls, so they show the damage that one has left behind.
    private Thread callAfterRecovery() {
        for (NodeProcess each : cluster.workersUp()) { // ends all suspicions
            cluster.tellOthers(each.node.id(), peers -> peers.alive(each.node.id()));
        }
        trace.add(() -> "the cluster has recovered");
        journal.incidents.recoveredAt(System.nanoTime());
        NodeProcess process = cluster.up().get(random.nextInt(cluster.up().size()));
        return start(process, () -> {
            for (int i = 0; i < CALLS_AFTER_RECOVERY; i++) {
                var _ = new MixCaller(process.node).spawn(mix.plan(Integer.toString(++calls)));
            }
        });
    }

    private Thread startCaller(NodeProcess process) {
        RandomGenerator own = random.split();
        return start(process, () -> spawnCalls(process, own));
    }

    private Thread start(NodeProcess process, Program program) {
        return NodeProcess.within(
                process.name,
                () -> Thread.startVirtualThread(() -> {
                    try {
                        program.run();
                    } catch (InterruptedException e) {
                        trace.threw("a caller", e);
                    }
                }));
    }

    private void spawnCalls(NodeProcess process, RandomGenerator own) throws InterruptedException {
        MixCaller caller = new MixCaller(process.node);
        int callsMin =
                mix.stressed().contains(Feature.LARGE_RESULTS) || mix.stressed().contains(Feature.LONG)
                        ? CALLS_PER_CALLER_MAX / 2
                        : 1; // to fill a queue
        for (int left = callsMin + own.nextInt(CALLS_PER_CALLER_MAX); left > 0; left--) {
            if (own.nextInt(4) == 0) {
                journal.awaitChance(Mix.moment(own));
            }
            var _ = caller.spawn(mix.plan(Integer.toString(++calls)));
        }
        if (process.name.equals(Cluster.CLIENT) && process.isUp() && own.nextInt(4) == 0) {
            journal.incidents.add(process.name, Circumstances.Trouble.CLOSED_CALLER);
            boolean cutsOff = own.nextBoolean();
            if (cutsOff) { // so it closes while calls are between two attempts
                journal.incidents.add(process.name, Circumstances.Trouble.CUT_OFF);
                journal.awaitChance(Mix.moment(own));
            }
            if (process.isUp()) {
                var _ = process.leave(cutsOff ? Mix.moment(own) : Cluster.PATIENCE);
            }
        }
    }

    /// Waits until nothing has happened between two looks, and nothing is held. The end of its patience is no failure
    /// by itself: the checks then say what is left.
    private void awaitRest(List<Thread> callers) throws InterruptedException {
        long end = System.nanoTime() + Cluster.PATIENCE.toNanos();
        int eventsAtRest = -1;
        for (long millis = 20; System.nanoTime() < end; millis += millis / 3) {
            Thread.sleep(eventsAtRest < 0 ? millis : 70); // longer than a stall
            boolean rests = callers.stream().noneMatch(Thread::isAlive)
                    && journal.noFunctionRuns()
                    && !cluster.network.holdsBytes()
                    && held().isEmpty();
            if (rests && eventsAtRest == journal.events.size()) {
                break;
            }
            eventsAtRest = rests ? journal.events.size() : -1;
            scheduler.stalls().enable(!rests && millis < 1_000);
        }
        scheduler.stalls().enable(false);
    }

    private List<Violation> held() {
        return scheduler
                .thread()
                .atomically(() -> cluster.up().stream()
                        .flatMap(each -> Checker.checkHeld(
                                each.name, NodeBridge.of(each.node).held())
                                .stream())
                        .toList());
    }

    private void checkFolders() {
        for (NodeProcess each : cluster.up()) {
            long left = Disks.filesOf(each.name, TaskFolder.FOLDERS);
            if (left > 0) {
                trace.violated(Invariant.NOTHING_HELD, "files of attempts", each.name + " has " + left);
            }
        }
    }

    /// An open connection keeps some buffers, so they are counted when all have ended.
    private void checkBuffers() throws InterruptedException {
        trace.add(() -> "ends all connections, to count the buffers");
        cluster.up().forEach(each -> each.transport.unplug(false));
        cluster.up().forEach(each -> each.transport.endConnections());
        Thread.sleep(5);
        Buffers.unreleased().stream()
                .filter(each -> !journal.killed.contains(each.process()))
                .forEach(each -> trace.violated(Invariant.NOTHING_HELD, "buffers", each.toString()));
    }
}
