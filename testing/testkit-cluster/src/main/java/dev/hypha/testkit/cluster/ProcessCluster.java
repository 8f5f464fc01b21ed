package dev.hypha.testkit.cluster;

import dev.hypha.ClusterNode;
import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.spi.internal.Durations;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/// A cluster whose workers are processes on this machine, named `node-1` and so on, and whose client is in this JVM.
///
/// Like [TestCluster], but with real faults of nodes: [Faults#kill] sends SIGKILL, [Faults#pause] SIGSTOP, and
/// [Faults#drain] SIGTERM, for which the worker's own `drain-timeout` applies. The workers have the functions on this
/// JVM's class path. Pauses need a POSIX `kill` command.
///
/// Workers send each other the endpoints at which they really listen, but must connect through the proxies. So each
/// has a [Routes] file, which maps these endpoints to those of the proxies.
public final class ProcessCluster implements AutoCloseable, FaultyNodes {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final FaultyNetwork network;
    private final Path directory;
    private final Function<String, Map<String, String>> variables;
    private final List<String> workers = new ArrayList<>();
    private final Map<String, TestWorkerProcess> processes = new ConcurrentHashMap<>();
    private final Set<String> paused = ConcurrentHashMap.newKeySet();
    private final Faults faults;
    private final ClusterRuntime client;
    private volatile Duration longestGrace = Duration.ZERO;

    /// Starts a cluster and waits until the client is connected to every worker.
    ///
    /// @param nodes the number of workers, at least 1
    /// @param seed the seed of the random faults
    public ProcessCluster(int nodes, long seed) {
        this(nodes, seed, _ -> Map.of());
    }

    /// Starts a cluster whose workers are configured by environment variables, such as `HYPHA_RESOURCES`.
    /// The client takes the longest `HYPHA_RECONNECT_GRACE` of the workers.
    ///
    /// @param nodes the number of workers
    /// @param seed the seed of the random faults
    /// @param variables gives those of a worker by its name, at each start
    public ProcessCluster(int nodes, long seed, Function<String, Map<String, String>> variables) {
        this.variables = variables;
        if (nodes < 1) {
            throw new IllegalArgumentException("a cluster has at least 1 node, was " + nodes);
        }
        try {
            network = new FaultyNetwork(seed, ClusterTransport.TCP);
            directory = Files.createTempDirectory("hypha-routes");
        } catch (IOException e) {
            throw new UncheckedIOException("the sockets of the cluster cannot be made", e);
        }
        faults = new Faults(this, network);
        for (int i = 1; i <= nodes; i++) {
            workers.add("node-" + i);
        }
        try {
            workers.forEach(this::launch);
            workers.forEach(this::awaitReady);
            client = ClusterRuntime.builder()
                    .cluster("test")
                    .node(TestCluster.CLIENT)
                    .client()
                    .membership(FaultyNetwork.TIMES)
                    .reconnectGrace(longestGrace)
                    .transport(network.transport(TestCluster.CLIENT))
                    .peers(network.waysFrom(TestCluster.CLIENT, workers))
                    .start();
        } catch (RuntimeException | Error e) {
            end();
            throw e;
        }
    }

    private void launch(String name) {
        Map<String, String> own = variables.apply(name);
        Duration grace = Durations.parse(own.getOrDefault("HYPHA_RECONNECT_GRACE", "0s"));
        longestGrace = Collections.max(List.of(longestGrace, grace));
        try {
            Routes.write(routes(name), network.routes(name, workers));
            processes.put(name, TestWorkerProcess.start(name, network.waysFrom(name, workers), routes(name), own));
        } catch (IOException e) {
            throw new UncheckedIOException("there can be no process for " + name, e);
        }
    }

    private void awaitReady(String name) {
        network.up(name, existing(name).endpoint());
        try {
            for (String worker : workers) {
                Routes.write(routes(worker), network.routes(worker, workers));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the ways to " + name + " cannot be written to " + directory, e);
        }
    }

    private Path routes(String name) {
        return directory.resolve(name);
    }

    private TestWorkerProcess existing(String name) {
        TestWorkerProcess process = processes.get(name);
        if (process == null) {
            throw new IllegalArgumentException("there is no living worker '" + name + "', only " + processes.keySet());
        }
        return process;
    }

    /// Waits until the client sees every living worker as active.
    ///
    /// @throws AssertionError if that takes longer than a minute, and the message contains what it sees
    public void awaitConnected() {
        await(
                "the client sees all of " + processes.keySet(),
                () -> processes.keySet().stream().allMatch(this::isActive));
    }

    private void await(String what, BooleanSupplier condition) {
        long begun = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - begun > PATIENCE.toNanos()) {
                throw new AssertionError(
                        "not within " + PATIENCE + ": " + what + "; it sees " + client.nodes() + ", " + client.view());
            }
            try {
                Thread.sleep(5);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new AssertionError("interrupted while waiting for the workers", e);
            }
        }
    }

    /// Waits until the client's view of the cluster shows a node in a state.
    ///
    /// @param node the observed node
    /// @param state the expected state in the client's view
    /// @throws AssertionError if that takes longer than a minute, and the message contains what it sees
    public void awaitMember(String node, ClusterNode.State state) {
        await(
                "the client's view has " + node + " as " + state,
                () -> client.view().node(new NodeId(node)).map(ClusterNode::state).stream()
                        .anyMatch(state::equals));
    }

    private boolean isActive(String name) {
        return client.nodes().stream()
                .anyMatch(node -> node.id().name().equals(name) && node.state() == NodeInfo.State.ACTIVE);
    }

    /// The runtime in this JVM.
    ///
    /// @return the client
    public ClusterRuntime client() {
        return client;
    }

    /// The endpoints at which another client on this machine reaches the workers. The cluster's name is `test`.
    ///
    /// @return endpoints, in the order of the workers' names
    public List<String> peers() {
        return network.waysFrom(TestCluster.CLIENT, workers).stream()
                .map(Object::toString)
                .toList();
    }

    /// The names of all workers, including dead ones.
    ///
    /// @return in order
    public List<String> workers() {
        return List.copyOf(workers);
    }

    /// The faults that can be caused in this cluster.
    ///
    /// @return the faults
    public Faults faults() {
        return faults;
    }

    @Override
    public List<String> names() {
        List<String> all = new ArrayList<>(workers);
        all.add(TestCluster.CLIENT);
        return all;
    }

    @Override
    public void kill(String node) {
        TestWorkerProcess dying = existing(node);
        processes.remove(node);
        dying.kill();
        network.down(node);
        network.resetAll(node);
        paused.remove(node);
    }

    @Override
    public void restart(String node) {
        if (processes.containsKey(node)) {
            kill(node);
        }
        launch(node);
        awaitReady(node);
    }

    @Override
    public boolean drain(String node, Duration timeout) {
        boolean clean = existing(node).terminate(timeout.toSeconds());
        processes.remove(node);
        network.down(node);
        return clean;
    }

    @Override
    public void pause(String node) {
        existing(node).signal("STOP");
        paused.add(node);
    }

    @Override
    public void resume(String node) {
        if (paused.remove(node)) {
            existing(node).signal("CONT");
        }
    }

    @Override
    public void resumeAll() {
        List.copyOf(paused).forEach(this::resume);
    }

    private void end() {
        processes.values().forEach(TestWorkerProcess::kill);
        processes.clear();
        network.close();
        try {
            for (String worker : workers) {
                Files.deleteIfExists(routes(worker));
            }
            Files.delete(directory);
        } catch (IOException e) {
            throw new UncheckedIOException("the routes in " + directory + " cannot be deleted", e);
        }
    }

    /// Ends all nodes immediately, without waiting for their calls.
    @Override
    public void close() {
        client.kill();
        end();
    }
}
