package dev.hypha.simulation.scenario;

import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.LockInfo;
import dev.hypha.core.NodeServices;
import dev.hypha.simulation.engine.Scheduler;
import dev.hypha.simulation.engine.Trace;
import dev.hypha.testkit.internal.mix.Invariant;
import dev.hypha.transport.Endpoint;
import dev.hypha.transport.internal.SimulatedNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The story of one seed about locks: nodes close, crash, restart, and lose their store or their peers.
///
/// No two holders may work at once. A claim ends with its holder if that could release it, [#RECOVERY] after an outage
/// if its holder still runs, and otherwise [#EXPIRY_SLACK] after its TTL.
public final class HolderScenario implements Callable<Integer> {
    /// Two election timeouts, and the time for a few repetitions.
    private static final Duration RECOVERY = Duration.ofSeconds(5);

    private static final Duration EXPIRY_SLACK = Duration.ofSeconds(2);
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration SHORT_TTL = Duration.ofSeconds(8);

    /// Longer than any fault.
    private static final Duration LONG_TTL = Duration.ofSeconds(90);

    private final Scheduler scheduler = Scheduler.current();
    private final Trace trace = scheduler.trace();
    private final SimulatedStore store = SimulatedStore.ofSeed();
    private final List<NodeProcess> processes = new ArrayList<>();

    /// Of the processes that could not release their claims.
    private final Map<String, Long> endedAt = new HashMap<>();

    private final SplittableRandom random;
    private final Shape shape;
    private final SimulatedNetwork network;
    private final Duration ttl;
    private final int groups;
    private final Holders holders;

    /// Draws the cluster.
    public HolderScenario(long seed) {
        random = new SplittableRandom(seed).split();
        shape = Shape.draw(random);
        network = new SimulatedNetwork(shape.delayMax(), shape.socketBytes());
        ttl = random.nextBoolean() ? SHORT_TTL : LONG_TTL;
        groups = random.nextInt(1, 3);
        holders = new Holders(random.split(), ttl, ttl.equals(SHORT_TTL));
    }

    /// Runs the seed, and tells the trace all violations.
    ///
    /// @return the number of holds
    @Override
    public Integer call() throws InterruptedException {
        trace.add(() -> shape + ", " + groups + " groups, a TTL of " + ttl);
        for (int each = 0; each < shape.workers(); each++) {
            start(true);
        }
        for (int left = random.nextInt(3); left > 0; left--) {
            start(false);
        }
        Thread.sleep(Duration.ofSeconds(2));
        scheduler.stalls().enable(true);
        for (int left = random.nextInt(1, 4); left > 0; left--) {
            Thread.sleep(random.nextInt(2_000));
            scheduler.stalls().expectFault();
            injectFault(anyOf(up()));
            Thread.sleep(RECOVERY);
            checkClaims(anyOf(up()));
        }
        if (holders.holds() == 0) {
            trace.violated(Invariant.NO_WAITING, "nobody has had a lock", "");
        }
        return holders.holds();
    }

    private void injectFault(NodeProcess victim) throws InterruptedException {
        int kind = random.nextInt(8);
        switch (kind) {
            case 0, 1, 2 -> replace(victim);
            case 3 -> crash(List.of(victim));
            case 4 -> crash(workers());
            case 5 -> loseStore(_ -> true);
            case 6 -> loseStore(victim.name::equals);
            default -> losePeers(victim);
        }
    }

    /// A step of a rolling restart.
    private void replace(NodeProcess victim) throws InterruptedException {
        trace.add(() -> "FAULT " + victim.name + " closes");
        start(isWorker(victim));
        Thread.sleep(random.nextInt(200, 1_500));
        var _ = victim.leave(DRAIN_TIMEOUT);
        forget(victim);
        checkClaims(anyOf(up()));
    }

    private void crash(List<NodeProcess> victims) throws InterruptedException {
        for (NodeProcess each : victims) {
            trace.add(() -> "FAULT " + each.name + " crashes");
            holders.killed(each.name);
            each.kill(random.nextBoolean());
            endedAt.put(each.name, System.nanoTime());
            forget(each);
        }
        Thread.sleep(random.nextInt(14_000));
        victims.forEach(each -> start(isWorker(each)));
    }

    private void loseStore(Predicate<String> cutOff) throws InterruptedException {
        trace.add(() -> "FAULT the store is lost");
        store.cutOff(cutOff);
        Thread.sleep(random.nextInt(15_000));
        store.cutOff(_ -> false);
    }

    private void losePeers(NodeProcess victim) throws InterruptedException {
        trace.add(() -> "FAULT " + victim.name + " loses its peers");
        Duration time = Duration.ofSeconds(random.nextInt(1, 20));
        long end = System.nanoTime() + time.toNanos();
        network.holdInbound(victim.name, time);
        network.holdOutbound(victim.name, time);
        List<NodeProcess> others =
                workers().stream().filter(each -> !each.equals(victim)).toList();
        if (others.size() > 1 && time.toSeconds() > 16) {
            Thread.sleep(Duration.ofSeconds(14));
            var _ = locksSeenBy(anyOf(others), Duration.ofSeconds(3));
        }
        Thread.sleep(Duration.ofNanos(Math.max(0, end - System.nanoTime())));
        Thread.sleep(RECOVERY); // connections return after a pause of their own
    }

    private List<LockInfo> locksSeenBy(NodeProcess process, Duration timeout) throws InterruptedException {
        try {
            return Coordination.of(process.node).within(timeout).locks();
        } catch (CoordinationException e) {
            trace.violated(Invariant.NO_WAITING, "there is no coordination", process.name + ": " + e.getMessage());
            return List.of();
        }
    }

    private void checkClaims(NodeProcess asker) throws InterruptedException {
        long askedAt = System.nanoTime();
        for (LockInfo lock : locksSeenBy(asker, RECOVERY)) {
            List<LockInfo.Claimant> all = Stream.concat(Stream.of(lock.holder()), lock.waiters().stream())
                    .toList();
            for (LockInfo.Claimant each : all) {
                String name = each.node().name();
                String evidence = name + " has " + lock.name() + " for " + each.remaining();
                long claims =
                        all.stream().filter(it -> it.node().equals(each.node())).count();
                if (endedAt.containsKey(name)) {
                    if (askedAt + each.remaining().toNanos() - endedAt.get(name)
                            > ttl.plus(EXPIRY_SLACK).toNanos()) {
                        trace.violated(Invariant.NOTHING_HELD, "a claim outlasts its TTL", evidence);
                    }
                } else if (up().stream().noneMatch(process -> process.name.equals(name))) {
                    trace.violated(Invariant.NOTHING_HELD, "a claim of a node that has closed", evidence);
                } else if (claims > holders.programsOf(name, lock.name())) {
                    trace.violated(Invariant.NOTHING_HELD, "a claim that its holder has ended", evidence);
                }
            }
        }
    }

    private void start(boolean isWorker) {
        String name = (isWorker ? "worker-" : "client-") + processes.size();
        NodeProcess process = NodeProcess.within(name, () -> new NodeProcess(name, isWorker, shape, network));
        if (isWorker) {
            process.act(node -> {
                node.services().configure(NodeServices.Environment.local(section()));
                var _ = node.services().configured();
            });
        }
        process.connect(workers().stream().map(HolderScenario::endpointOf).collect(Collectors.toSet()), null);
        if (isWorker) {
            up().forEach(each -> each.act(node -> node.peers().add(endpointOf(process))));
        }
        processes.add(process);
        holders.startOn(process);
    }

    private void forget(NodeProcess gone) {
        up().forEach(each -> each.act(node -> node.peers().remove(endpointOf(gone))));
    }

    /// The defaults.
    private Map<String, String> section() {
        return Map.of(
                "coordination.algorithm", SimulatedStore.ALGORITHM,
                "coordination.groups", Integer.toString(groups),
                "coordination.election-timeout", "PT1S",
                "coordination.check-period", "PT1M",
                "coordination.batch-size", "256",
                "coordination.snapshot-bytes", "16000000");
    }

    private static Endpoint endpointOf(NodeProcess worker) {
        return new Endpoint.Memory(worker.name);
    }

    private static boolean isWorker(NodeProcess process) {
        return process.name.startsWith("worker");
    }

    private List<NodeProcess> up() {
        return processes.stream().filter(NodeProcess::isUp).toList();
    }

    private List<NodeProcess> workers() {
        return up().stream().filter(HolderScenario::isWorker).toList();
    }

    private <T> T anyOf(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }
}
