package dev.hypha.local;

import dev.hypha.Call;
import dev.hypha.DistributedRuntime;
import dev.hypha.DrainReport;
import dev.hypha.Explanation;
import dev.hypha.JoinHandle;
import dev.hypha.JoinScope;
import dev.hypha.NodeId;
import dev.hypha.NodeIncarnation;
import dev.hypha.NodeInfo;
import dev.hypha.Taint;
import dev.hypha.TaskId;
import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.core.ClosingHook;
import dev.hypha.core.Node;
import dev.hypha.core.NodeServices;
import dev.hypha.core.PreparedNode;
import dev.hypha.core.TaskCheckpoints;
import dev.hypha.core.TaskInfo;
import dev.hypha.core.internal.bridge.ClosingThread;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A runtime within this JVM: for development, for tests, and for programs that do not need a second machine yet.
///
/// ```java
/// try (DistributedRuntime runtime = LocalRuntime.start()) {
///     long words = runtime.spawn(WordCountCalls.words("to be or not to be")).join();
/// }
/// ```
///
/// A single logical node uses no transport, and so no sockets and no threads for them. Arguments and results are
/// copied as if they had been sent to another machine. Several nodes use the same protocol as nodes on separate
/// machines, so that placement, losses and retries can be tried out on a laptop:
///
/// ```java
/// try (LocalRuntime runtime = LocalRuntime.builder()
///         .node("here")
///         .node("gpu", node -> node.label("gpu", "true"))
///         .start()) {
///     runtime.spawn(TrainingCalls.train(data).on(Placement.selecting("gpu"))).join();
/// }
/// ```
///
/// The methods of the runtime use the first node; [#node] returns the others. All methods may be called from
/// any thread.
public final class LocalRuntime implements DistributedRuntime, NodeServices.Owner {
    /// The name of the node if none is described.
    static final NodeId SINGLE = new NodeId("local");

    /// The cluster name for checkpoints in a store. It is the same after a restart, unlike the name of the
    /// nodes' cluster.
    private static final String LOCAL_CLUSTER = "local";

    private static final Logger LOG = LoggerFactory.getLogger(LocalRuntime.class);

    private final Map<NodeId, Node> nodes;
    private final Node first;
    private final Endpoints endpoints;
    private final Duration drainTimeout;
    private final PreparedNode prepared;
    private final @Nullable CheckpointStore checkpointStore;
    private final Map<NodeId, TaskCheckpoints> taskCheckpoints = new LinkedHashMap<>();
    private final AtomicBoolean closing = new AtomicBoolean();
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile @Nullable ClosingHook hook;

    private LocalRuntime(
            List<Node> started, Endpoints endpoints, LocalCluster cluster, @Nullable CheckpointStore checkpointStore) {
        Map<NodeId, Node> byId = new LinkedHashMap<>();
        started.forEach(node -> byId.put(node.id(), node));
        this.nodes = byId;
        this.first = started.getFirst();
        this.endpoints = endpoints;
        this.drainTimeout = cluster.options().drainTimeout();
        this.prepared = cluster.prepared();
        this.checkpointStore = checkpointStore;
        if (checkpointStore != null) {
            started.forEach(
                    node -> taskCheckpoints.put(node.id(), TaskCheckpoints.of(node, LOCAL_CLUSTER, checkpointStore)));
        }
    }

    /// Starts one node, named `local`, with all functions on the class path.
    ///
    /// @return the runtime, to be closed
    /// @throws IllegalStateException if two catalogues on the class path conflict
    public static LocalRuntime start() {
        return builder().start();
    }

    /// Describes one or more nodes.
    ///
    /// @return a builder
    public static LocalRuntimeBuilder builder() {
        return new LocalRuntimeBuilder();
    }

    static LocalRuntime start(LocalCluster cluster, @Nullable CheckpointStore checkpointStore) {
        if (cluster.known().isEmpty()) {
            LOG.warn("no distributed functions were found on the class path: is the annotation processor configured?");
        }
        List<Node> nodes = cluster.startNodes();
        @Nullable Endpoints endpoints = null;
        try {
            endpoints = Endpoints.open(cluster.transport());
            if (nodes.size() > 1) {
                LocalCluster.join(nodes, endpoints);
            }
            return new LocalRuntime(nodes, endpoints, cluster, checkpointStore);
        } catch (RuntimeException e) {
            nodes.forEach(Node::kill);
            if (endpoints != null) {
                endpoints.close();
            }
            throw e;
        }
    }

    void closeOnShutdown() {
        hook = ClosingHook.of(first.id().name(), () -> {
            close();
            try {
                // returns immediately, unless the program is already closing the runtime: the JVM
                // must not end before that is done
                boolean unusedEnded =
                        closed.await(TimeUnit.NANOSECONDS.convert(drainTimeout.multipliedBy(2)), TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    @Override
    public <R> JoinHandle<R> spawn(Call<R> call) {
        return first.spawn(call);
    }

    @Override
    public TaskId detach(Call<?> call) {
        return first.detach(call);
    }

    @Override
    public Explanation explain(Call<?> call) {
        return first.explain(call);
    }

    @Override
    public <R> JoinScope<R> scope(int window) {
        return first.scope(window);
    }

    @Override
    public <R> JoinScope<R> scope() {
        return first.scope();
    }

    @Override
    public ExecutorService executor() {
        return first.executor();
    }

    @Override
    public NodeInfo self() {
        return first.self();
    }

    @Override
    public List<NodeInfo> nodes() {
        return first.nodes();
    }

    @Override
    public Optional<NodeIncarnation> incarnationOf(NodeId id) {
        return first.incarnationOf(id);
    }

    @Override
    public NodeServices services() {
        return first.services();
    }

    /// The runtime of one logical node, which spawns calls from that node. It is closed together with this one.
    ///
    /// @param id the node
    /// @return its runtime
    /// @throws IllegalArgumentException if there is no such node
    public DistributedRuntime node(NodeId id) {
        return existing(id);
    }

    /// The calls that run or wait on one logical node.
    ///
    /// @param id the node
    /// @return a snapshot
    /// @throws IllegalArgumentException if there is no such node
    public List<TaskInfo> tasks(NodeId id) {
        return existing(id).tasks();
    }

    /// Changes the taints of one logical node, which may evict calls from it.
    ///
    /// @param id the node
    /// @param taints all taints
    /// @throws IllegalArgumentException if there is no such node
    public void taint(NodeId id, Taint... taints) {
        existing(id).taints(List.of(taints));
    }

    /// Changes the labels of one logical node.
    ///
    /// @param id the node
    /// @param labels all labels
    /// @throws IllegalArgumentException if there is no such node
    public void label(NodeId id, Map<String, String> labels) {
        existing(id).labels(labels);
    }

    /// The store that the runtime was started with. An application may also keep its own checkpoints there, in
    /// scopes that do not begin with `tasks`. The runtime closes it.
    ///
    /// @return the store, or empty if there is none
    public Optional<CheckpointStore> checkpointStore() {
        return Optional.ofNullable(checkpointStore);
    }

    /// The checkpoints of tasks in that store, for the first node.
    ///
    /// @return access to them, or empty if there is no store
    public Optional<TaskCheckpoints> taskCheckpoints() {
        return Optional.ofNullable(taskCheckpoints.get(first.id()));
    }

    private Node existing(NodeId id) {
        @Nullable Node node = nodes.get(id);
        if (node == null) {
            throw new IllegalArgumentException("there is no node " + id + ", only " + nodes.keySet());
        }
        return node;
    }

    /// Ends one logical node immediately, as if its machine had lost power. Intended for tests. The calls that it
    /// runs are interrupted, and their outcomes are not sent.
    ///
    /// @param id the node
    /// @throws IllegalArgumentException if there is no such node
    public void kill(NodeId id) {
        Node node = existing(id);
        @Nullable TaskCheckpoints kept = taskCheckpoints.get(id);
        if (kept != null) {
            kept.abandon();
        }
        node.kill();
        nodes.values().stream()
                .filter(each -> !each.equals(node))
                .forEach(each -> each.peers().killed(id));
    }

    /// Lets one logical node leave normally: it refuses new calls, completes the calls that it has within the
    /// configured drain timeout, and closes.
    ///
    /// @param id the node
    /// @return how the calls ended
    /// @throws IllegalArgumentException if there is no such node
    public DrainReport drain(NodeId id) {
        return existing(id).leave(drainTimeout);
    }

    /// Waits until all nodes have no more work, then closes them. Calls that still run after the drain timeout
    /// are cancelled.
    @Override
    public void close() {
        if (!closing.compareAndSet(false, true)) {
            return;
        }
        @Nullable ClosingHook minding = hook;
        if (minding != null) {
            minding.remove();
        }
        nodes.values().forEach(Node::retire);
        boolean interrupted = Thread.interrupted();
        boolean quiet = false;
        try {
            quiet = Node.awaitQuiet(nodes.values(), interrupted ? Duration.ZERO : drainTimeout);
        } catch (InterruptedException e) {
            interrupted = true;
        }
        leaveAll(interrupted ? Duration.ZERO : drainTimeout, quiet ? Duration.ZERO : drainTimeout);
        endpoints.close();
        prepared.close();
        closeCheckpoints();
        closed.countDown();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /// The services of the first node leave last, because it keeps the locks of all.
    private void leaveAll(Duration timeout, Duration spent) {
        try (ExecutorService closers = Executors.newVirtualThreadPerTaskExecutor()) {
            ExecutorService others = Executors.newVirtualThreadPerTaskExecutor();
            nodes.values().stream()
                    .filter(node -> !node.equals(first))
                    .forEach(
                            node -> others.execute(ClosingThread.onBehalf(() -> node.leave(timeout, spent, () -> {}))));
            closers.execute(ClosingThread.onBehalf(() -> first.leave(timeout, spent, others::close)));
            closers.execute(others::close);
        }
    }

    private void closeCheckpoints() {
        taskCheckpoints.values().forEach(TaskCheckpoints::close);
        if (checkpointStore != null) {
            checkpointStore.close();
        }
    }
}
