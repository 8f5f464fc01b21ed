package dev.hypha.testkit.cluster;

import dev.hypha.ClusterNode;
import dev.hypha.DistributedRuntime;
import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.security.internal.Ed25519;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// A cluster of real nodes in this JVM, named `node-1` and so on, and a `client`, with [Faults] between them.
///
/// ```java
/// try (TestCluster cluster = TestCluster.start(3, ClusterTransport.TCP, 42, new ClusterSetup.None())) {
///     cluster.faults().isolate("node-2");
///     cluster.client().spawn(ShopCalls.price("book")).join();
/// }
/// ```
///
/// Each node is configured only with those that started before it, and the client only with the first one; they learn
/// about the others from each other. They close a silent connection after 2 s instead of the usual 20 s, and declare
/// a silent node dead after about 2 s instead of 20 s, so that tests do not have to wait. Use [ClusterTest] for JUnit
/// tests. All methods may be called from any thread.
public final class TestCluster implements AutoCloseable, FaultyNodes {
    /// The name of the client.
    public static final String CLIENT = "client";

    private static final Duration NOTICE = Duration.ofMillis(500);
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final long seed;
    private final ClusterSetup setup;
    private final FaultyNetwork network;
    private final Faults faults;
    private final List<String> workers = new ArrayList<>();
    private final Map<String, ClusterRuntime> runtimes = new ConcurrentHashMap<>();
    private final List<Consumer<ClusterRuntime>> additions = new CopyOnWriteArrayList<>();

    private TestCluster(int nodes, ClusterTransport transport, long seed, ClusterSetup setup) throws IOException {
        this.seed = seed;
        this.setup = setup;
        this.network = new FaultyNetwork(seed, transport);
        this.faults = new Faults(this, network);
        for (int i = 1; i <= nodes; i++) {
            workers.add("node-" + i);
        }
    }

    /// Starts a cluster and waits until every node is connected to every worker.
    ///
    /// @param nodes the number of workers, at least 1
    /// @param transport the transport between the nodes
    /// @param seed the seed of the random faults
    /// @param setup additional configuration of the nodes
    /// @return the cluster, which the caller must close
    public static TestCluster start(int nodes, ClusterTransport transport, long seed, ClusterSetup setup) {
        if (nodes < 1) {
            throw new IllegalArgumentException("a cluster has at least 1 node, was " + nodes);
        }
        TestCluster cluster;
        try {
            cluster = new TestCluster(nodes, transport, seed, setup);
        } catch (IOException e) {
            throw new UncheckedIOException("the sockets of the cluster cannot be made", e);
        }
        try {
            cluster.workers.forEach(cluster::startNode);
            cluster.startNode(CLIENT);
            cluster.awaitConnected();
            return cluster;
        } catch (RuntimeException | Error e) {
            cluster.close();
            throw e;
        }
    }

    private void startNode(String name) {
        ClusterRuntimeBuilder builder = ClusterRuntime.builder().cluster("test").membership(FaultyNetwork.TIMES);
        // The client keeps the locks and registers in its memory, because no fault kills it.
        builder.coordination(Map.of("algorithm", "single", "members", CLIENT));
        setup.configure(name, builder);
        builder.node(name).transport(network.transport(name));
        if (name.equals(CLIENT)) {
            builder.client().peers(network.waysFrom(name, workers.subList(0, 1)));
        } else {
            builder.listen(network.fresh(name + "-" + System.nanoTime()))
                    .peers(network.waysFrom(
                            name, workers.stream().filter(runtimes::containsKey).toList()));
        }
        if (additions.isEmpty()) {
            launch(name, builder);
        } else {
            // A configured worker starts its services before it listens. This one would report that it has no units.
            network.hideDuring(name, () -> launch(name, builder));
        }
    }

    private void launch(String name, ClusterRuntimeBuilder builder) {
        ClusterRuntime started = builder.start();
        NodeBridge.of(started).checkValues();
        runtimes.put(name, started);
        additions.forEach(each -> each.accept(started));
    }

    /// Gives something to each living node now, and to each node that starts later.
    void addToNodes(Consumer<ClusterRuntime> addition) {
        additions.add(addition);
        runtimes.values().forEach(addition);
    }

    /// Makes all workers trust a new key for units of code, also after restarts. It needs `dev.hypha:units`.
    ///
    /// @return the key for `DeployKey.of`
    public PrivateKey trustNewKey() {
        KeyPair key = Ed25519.generate();
        addToNodes(node -> {
            @SuppressWarnings("unchecked") // this module cannot depend on the library, whose tests depend on it
            Consumer<String> units = NodeBridge.of(node).service("units", Consumer.class);
            units.accept(Base64.getEncoder().encodeToString(key.getPublic().getEncoded()));
        });
        return key.getPrivate();
    }

    /// Waits until every living node sees every living worker as active.
    ///
    /// @throws AssertionError if that takes longer than a minute, and the message contains what they see
    public void awaitConnected() {
        List<String> alive =
                workers.stream().filter(name -> runtimes.containsKey(name)).toList();
        await(
                "every node sees " + alive,
                () -> runtimes.values().stream()
                        .allMatch(node -> alive.stream().allMatch(name -> sees(node, name, NodeInfo.State.ACTIVE))));
    }

    /// Waits until a node sees another one in a state.
    ///
    /// @param observer the node that observes
    /// @param node the observed node
    /// @param state the expected state
    /// @throws AssertionError if that takes longer than a minute, and the message contains what it sees
    public void awaitSeen(String observer, String node, NodeInfo.State state) {
        await(observer + " sees " + node + " as " + state, () -> sees(existing(observer), node, state));
    }

    /// Waits until a node's view of the cluster shows another node in a state.
    ///
    /// @param observer the node whose [ClusterRuntime#view] is checked
    /// @param node the observed node
    /// @param state the expected state in the view
    /// @throws AssertionError if that takes longer than a minute, and the message contains what it sees
    public void awaitMember(String observer, String node, ClusterNode.State state) {
        await(
                observer + "'s view has " + node + " as " + state,
                () -> existing(observer).view().node(new NodeId(node)).map(ClusterNode::state).stream()
                        .anyMatch(state::equals));
    }

    private static boolean sees(DistributedRuntime runtime, String name, NodeInfo.State state) {
        return runtime.nodes().stream().anyMatch(node -> node.id().name().equals(name) && node.state() == state);
    }

    private void await(String what, BooleanSupplier condition) {
        long begun = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - begun > PATIENCE.toNanos()) {
                StringBuilder views = new StringBuilder();
                runtimes.forEach((name, node) -> views.append("\n  ")
                        .append(name)
                        .append(" sees ")
                        .append(node.nodes())
                        .append(", ")
                        .append(node.view()));
                throw new AssertionError("not within " + PATIENCE + ": " + what + ", seed " + seed + views);
            }
            try {
                Thread.sleep(2);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new AssertionError("interrupted while waiting: " + what, e);
            }
        }
    }

    /// The runtime with which tests spawn calls. It does not run calls itself.
    ///
    /// @return the client
    public ClusterRuntime client() {
        return existing(CLIENT);
    }

    /// A living node.
    ///
    /// @param name `node-1` and so on, or `client`
    /// @return its runtime; a new object after a restart
    /// @throws IllegalArgumentException if there is no such node, or it is dead
    public ClusterRuntime runtime(String name) {
        return existing(name);
    }

    /// The living workers.
    ///
    /// @return in order
    public List<DistributedRuntime> runtimes() {
        List<DistributedRuntime> alive = new ArrayList<>();
        for (String name : workers) {
            ClusterRuntime runtime = runtimes.get(name);
            if (runtime != null) {
                alive.add(runtime);
            }
        }
        return alive;
    }

    /// The names of all workers, including dead ones.
    ///
    /// @return in order
    public List<String> workers() {
        return List.copyOf(workers);
    }

    @Override
    public List<String> names() {
        List<String> all = new ArrayList<>(workers);
        all.add(CLIENT);
        return all;
    }

    /// The faults that can be caused in this cluster.
    ///
    /// @return the faults
    public Faults faults() {
        return faults;
    }

    /// The seed of the random faults.
    ///
    /// @return the seed
    public long seed() {
        return seed;
    }

    @Override
    public void kill(String name) {
        ClusterRuntime dying = worker(name);
        network.down(name);
        runtimes.remove(name);
        dying.kill();
        network.resetAll(name);
    }

    @Override
    public boolean drain(String name, Duration timeout) {
        ClusterRuntime leaving = worker(name);
        boolean clean = leaving.drain(timeout).clean();
        network.down(name);
        runtimes.remove(name);
        return clean;
    }

    @Override
    public void restart(String name) {
        if (runtimes.containsKey(name)) {
            kill(name);
        } else if (!workers.contains(name)) {
            throw new IllegalArgumentException("there is no worker '" + name + "', only " + workers);
        }
        // Otherwise awaitConnected could take the former node for the new one. Nodes that are cut off notice nothing.
        long until = System.nanoTime() + NOTICE.toNanos();
        while (System.nanoTime() - until < 0
                && runtimes.values().stream().anyMatch(each -> sees(each, name, NodeInfo.State.ACTIVE))) {
            LockSupport.parkNanos(1_000_000);
        }
        startNode(name);
    }

    @Override
    public void pause(String name) {
        network.plan().pause(name);
    }

    @Override
    public void resume(String name) {
        network.plan().resume(name);
    }

    @Override
    public void resumeAll() {
        // the plan's heal ends its pauses
    }

    private ClusterRuntime worker(String name) {
        if (name.equals(CLIENT)) {
            throw new IllegalArgumentException("the client is the test's own end and stays; there are " + workers);
        }
        return existing(name);
    }

    private ClusterRuntime existing(String name) {
        ClusterRuntime runtime = runtimes.get(name);
        if (runtime == null) {
            throw new IllegalArgumentException("there is no living node '" + name + "', only " + runtimes.keySet());
        }
        return runtime;
    }

    /// Ends all nodes immediately, without waiting for their calls, and releases ports and threads.
    @Override
    public void close() {
        runtimes.values().forEach(ClusterRuntime::kill);
        runtimes.clear();
        network.close();
    }
}
