package dev.hypha.testkit.soak;

import dev.hypha.DistributedRuntime;
import dev.hypha.testkit.cluster.ClusterSetup;
import dev.hypha.testkit.cluster.ClusterTransport;
import dev.hypha.testkit.cluster.Faults;
import dev.hypha.testkit.cluster.ProcessCluster;
import dev.hypha.testkit.cluster.TestCluster;
import dev.hypha.testkit.internal.mix.EventFiles;
import dev.hypha.testkit.internal.mix.Mix;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/// A cluster in which [Faults] cause the faults.
final class FaultedCluster implements SoakCluster {
    private static final Duration DRAIN_MAX = Duration.ofSeconds(30);

    private final Supplier<? extends DistributedRuntime> client;
    private final List<String> workers;
    private final Faults faults;
    private final Ledger ledger;
    private final Leaks leaks;
    private final Runnable awaitConnected;
    private final Runnable close;
    private final Set<String> dead = new HashSet<>();

    private FaultedCluster(
            Supplier<? extends DistributedRuntime> client,
            List<String> workers,
            Faults faults,
            Ledger ledger,
            Leaks leaks,
            Runnable awaitConnected,
            Runnable close) {
        this.client = client;
        this.workers = workers;
        this.faults = faults;
        this.ledger = ledger;
        this.leaks = leaks;
        this.awaitConnected = awaitConnected;
        this.close = close;
    }

    /// Creates a cluster with nodes in this JVM. It is fast and leaves nothing behind.
    static FaultedCluster inProcess(int nodes, long seed) {
        TestCluster cluster = start(
                nodes,
                seed,
                (name, node) -> node.options(
                        SmallCluster.PATIENT.withCancelGrace(Mix.GRACE).withConcurrency(slots(seed, name))));
        return of(cluster, () -> Leaks.of(cluster.client(), cluster.runtimes()));
    }

    /// Creates such a cluster for a program that gives it other work too.
    static FaultedCluster shared(int nodes, long seed, ClusterSetup setup) {
        return of(start(nodes, seed, setup), Leaks.UNCHECKED);
    }

    private static TestCluster start(int nodes, long seed, ClusterSetup setup) {
        return TestCluster.start(nodes, ClusterTransport.TCP, seed, (name, node) -> {
            node.resource(Mix.RESOURCE, 1);
            setup.configure(name, node);
        });
    }

    /// So few that faults also meet calls that wait.
    private static int slots(long seed, String node) {
        return 1 << new SplittableRandom(seed * 31 + node.hashCode()).nextInt(5);
    }

    private static FaultedCluster of(TestCluster cluster, Leaks leaks) {
        return new FaultedCluster(
                cluster::client,
                cluster.workers(),
                cluster.faults(),
                Ledger.inMemory(),
                leaks,
                cluster::awaitConnected,
                cluster::close);
    }

    /// Creates a cluster with worker processes, which really die and hang. Their log is deleted at the end.
    static FaultedCluster ofProcesses(int nodes, long seed) throws IOException {
        Path directory = Files.createTempDirectory("hypha-soak");

        ProcessCluster cluster = new ProcessCluster(
                nodes,
                seed,
                name -> Map.of(
                        EventFiles.VARIABLE,
                        directory.toString(),
                        "HYPHA_RESOURCES",
                        Mix.RESOURCE + "=1",
                        "HYPHA_CONCURRENCY",
                        Integer.toString(slots(seed, name)),
                        "HYPHA_CANCEL_GRACE",
                        Mix.GRACE.toMillis() + "ms",
                        "HYPHA_DRAIN_TIMEOUT",
                        DRAIN_MAX.toMillis() + "ms"));
        return new FaultedCluster(
                cluster::client,
                cluster.workers(),
                cluster.faults(),
                Ledger.inFiles(directory),
                () -> Leaks.ofProcesses(cluster.client(), cluster.workers()),
                cluster::awaitConnected,
                () -> {
                    cluster.close();
                    delete(directory);
                });
    }

    private static void delete(Path directory) {
        try (var files = Files.list(directory)) {
            for (Path file : (Iterable<Path>) files::iterator) {
                Files.delete(file);
            }
            Files.delete(directory);
        } catch (IOException e) {
            throw new UncheckedIOException("the ledger in " + directory + " cannot be deleted", e);
        }
    }

    @Override
    public DistributedRuntime client() {
        return client.get();
    }

    @Override
    public List<String> workers() {
        return workers;
    }

    @Override
    public Leaks leaks() {
        return leaks;
    }

    @Override
    public Ledger ledger() {
        return ledger;
    }

    @Override
    public void kill(String node) {
        faults.kill(node);
        dead.add(node);
    }

    @Override
    public void pause(String node) {
        faults.pause(node);
    }

    @Override
    public boolean drain(String node) {
        dead.add(node);
        return faults.drain(node, DRAIN_MAX);
    }

    @Override
    public void partition(List<String> nodes) {
        faults.partition(nodes);
    }

    @Override
    public void oneWay(String from, String to) {
        faults.oneWay(from, to);
    }

    @Override
    public void reset(String node) {
        faults.reset(node, TestCluster.CLIENT);
    }

    @Override
    public void recover() {
        faults.heal();
        dead.forEach(faults::restart);
        dead.clear();
        awaitConnected.run();
    }

    @Override
    public void close() {
        ledger.close();
        close.run();
    }
}
