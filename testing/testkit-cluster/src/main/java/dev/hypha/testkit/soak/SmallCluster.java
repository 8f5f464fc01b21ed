package dev.hypha.testkit.soak;

import dev.hypha.NodeInfo;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.core.NodeOptions;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.PortClaims;
import dev.hypha.testkit.internal.mix.Circumstances.Trouble;
import dev.hypha.testkit.internal.mix.Mix;
import dev.hypha.testkit.internal.mix.Plan;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.random.RandomGenerator;

/// The second part of a round: a new cluster in this JVM, with few workers and slots, and a client that closes under
/// load.
///
/// The nodes of the first part are so impatient that a busy machine can break their connections, which excuses most
/// failures. These have the usual times and a sound network: unless one is killed, no call may be lost.
final class SmallCluster implements AutoCloseable {
    /// So long that no call fails or is abandoned because the machine is slow.
    static final NodeOptions PATIENT = NodeOptions.DEFAULT
            .withCancelGrace(Duration.ofSeconds(30))
            .withPlacementTimeout(Ledger.PATIENCE)
            .withDrainTimeout(Ledger.PATIENCE);

    private static final String CLOSING = "closing";
    private static final int LOAD_MILLIS_MAX = 100;

    private final Shape shape;
    private final String name = "soak-" + UUID.randomUUID();
    private final List<String> addresses = new ArrayList<>();
    private final List<ClusterRuntime> workers = new ArrayList<>();
    private final List<ClusterRuntime> started = new ArrayList<>();

    /// What happens to the last worker.
    enum Change {
        NONE,
        DRAIN,
        KILL
    }

    /// What a seed chooses.
    record Shape(int workers, int slots, int queue, Change change) {
        static Shape draw(RandomGenerator random) {
            return new Shape(
                    random.nextInt(1, 4),
                    1 << random.nextInt(5),
                    random.nextInt(3) == 0 ? random.nextInt(8) : PATIENT.queueLength(),
                    random.nextBoolean() ? Change.NONE : random.nextInt(3) > 0 ? Change.DRAIN : Change.KILL);
        }

        Set<Trouble> troubles(Plan call) {
            Set<Trouble> troubles = switch (change) {
                case NONE -> EnumSet.noneOf(Trouble.class);
                case DRAIN -> EnumSet.of(Trouble.CHANGED_WORKERS);
                case KILL -> EnumSet.of(Trouble.CHANGED_WORKERS, Trouble.BROKEN_CONNECTION);
            };
            if (queue < PATIENT.queueLength()) {
                troubles.add(Trouble.FULL_NODE);
            }
            if (call.name().startsWith(CLOSING + ":")) {
                troubles.add(Trouble.CLOSED_CALLER);
            }
            return troubles;
        }
    }

    private SmallCluster(Shape shape) {
        this.shape = shape;
    }

    /// Runs the cluster of a seed.
    ///
    /// @return a line for each condition that does not hold
    static List<String> run(long seed, Ledger ledger) throws IOException, InterruptedException {
        RandomGenerator random = new SplittableRandom(seed).split();
        try (SmallCluster cluster = new SmallCluster(Shape.draw(random))) {
            return cluster.load(random, ledger).stream()
                    .map(line -> "in the small cluster, " + cluster.shape + ": " + line)
                    .toList();
        }
    }

    private List<String> load(RandomGenerator random, Ledger ledger) throws IOException, InterruptedException {
        Mix mix = ledger.open(random.nextLong());
        while (workers.size() < shape.workers) {
            startWorker();
        }
        ClusterRuntime client =
                start(ClusterRuntime.builder().node("client").client().options(PATIENT));
        ClusterRuntime closing =
                start(ClusterRuntime.builder().node(CLOSING).client().options(PATIENT));
        Await.until("all nodes see all workers", () -> started.stream().allMatch(this::seesAll));

        List<Load> loads = new ArrayList<>(List.of(Load.start(client, mix), Load.start(closing, mix)));
        if (shape.workers > 1 || shape.change == Change.NONE) {
            loads.add(Load.start(workers.getFirst(), mix));
        }
        List<String> wrong = new ArrayList<>();
        Thread closer = Thread.ofVirtual().unstarted(closing::close);
        try {
            Thread.sleep(random.nextInt(LOAD_MILLIS_MAX));
            closer.start();
            replaceLastWorker();
            Thread.sleep(random.nextInt(LOAD_MILLIS_MAX));
        } finally {
            for (Load each : loads) {
                wrong.addAll(each.stop());
            }
        }
        closer.join();
        Set<String> killed = shape.change == Change.KILL ? Set.of("worker-" + shape.workers) : Set.of();
        wrong.addAll(ledger.balance(mix, shape::troubles, killed, () -> Leaks.of(client, workers)));
        return wrong;
    }

    private void replaceLastWorker() {
        if (shape.change == Change.NONE) {
            return;
        }
        ClusterRuntime leaving = workers.removeLast();
        if (shape.change == Change.KILL) {
            leaving.kill();
        } else if (!leaving.drain(Ledger.PATIENCE).clean()) {
            throw new IllegalStateException("a drain had to cancel calls in " + shape);
        }
        startWorker();
    }

    /// A successor has the address of its predecessor, or the clients of an only worker would not find it.
    private void startWorker() {
        int index = workers.size();
        if (index == addresses.size()) {
            addresses.add("tcp://127.0.0.1:" + PortClaims.next());
        }
        workers.add(start(ClusterRuntime.builder()
                .node("worker-" + (index + 1))
                .listen(addresses.get(index))
                .resource(Mix.RESOURCE, 1)
                .options(PATIENT.withConcurrency(shape.slots).withQueueLength(shape.queue))));
    }

    private ClusterRuntime start(ClusterRuntimeBuilder node) {
        started.add(node.cluster(name)
                .peers(addresses.toArray(String[]::new))
                .connectInBackground()
                .start());
        return started.getLast();
    }

    private boolean seesAll(ClusterRuntime node) {
        return node.nodes().stream()
                        .filter(each -> each.runsCalls() && each.state() == NodeInfo.State.ACTIVE)
                        .count()
                == shape.workers;
    }

    @Override
    public void close() {
        started.forEach(ClusterRuntime::kill);
    }
}
