package dev.hypha.cluster;

import dev.hypha.Call;
import dev.hypha.ClusterView;
import dev.hypha.DistributedRuntime;
import dev.hypha.DrainReport;
import dev.hypha.Explanation;
import dev.hypha.JoinHandle;
import dev.hypha.JoinScope;
import dev.hypha.NodeFacts;
import dev.hypha.NodeId;
import dev.hypha.NodeIncarnation;
import dev.hypha.NodeInfo;
import dev.hypha.Taint;
import dev.hypha.TaskId;
import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.codec.CatalogueSet;
import dev.hypha.core.ClosingHook;
import dev.hypha.core.Inspection;
import dev.hypha.core.Node;
import dev.hypha.core.NodeServices;
import dev.hypha.core.TaskCheckpoints;
import dev.hypha.core.TaskInfo;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.security.Identity;
import dev.hypha.security.SecurityProvider;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.transport.Endpoint;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// One node of a cluster, in this process.
///
/// A worker listens, and runs calls of the other nodes:
///
/// ```java
/// ClusterRuntime worker = ClusterRuntime.builder()
///         .cluster("demo").node("worker-1")
///         .listen("tcp://127.0.0.1:7101")
///         .peers("tcp://127.0.0.1:7101", "tcp://127.0.0.1:7102")
///         .label("zone", "eu-1")
///         .start();
/// ```
///
/// A client only spawns:
///
/// ```java
/// try (DistributedRuntime runtime = ClusterRuntime.builder()
///         .cluster("demo").client()
///         .peers("tcp://127.0.0.1:7101", "tcp://127.0.0.1:7102")
///         .start()) {
///     long words = runtime.spawn(WordCountCalls.words("to be or not to be")).join();
/// }
/// ```
///
/// Each node sends calls over connections that it opens itself, to the nodes of its list. If it cannot reach a node,
/// it tries again, with increasing pauses. All methods may be called from any thread.
public final class ClusterRuntime implements DistributedRuntime, NodeServices.Owner {
    /// The most time for sending the outcome of the call that drained the node.
    private static final Duration OUTCOME_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(10);

    private static final Set<FunctionDescriptor<?, ?>> OPERATIONS = Set.copyOf(new OperationsCatalogue().functions());

    private final Node node;
    private final ClusterControl control;
    private final @Nullable Endpoint bound;
    private final CatalogueSet known;
    private final SecurityProvider security;
    private final NodeCheckpoints checkpoints;
    private final Duration drainTimeout;
    private final CompletableFuture<DrainReport> left = new CompletableFuture<>();
    private final AtomicBoolean leaving = new AtomicBoolean();
    private volatile @Nullable ClosingHook hook;
    private volatile @Nullable StuckExit stuckExit;

    ClusterRuntime(
            Node node,
            ClusterControl control,
            @Nullable Endpoint bound,
            NodeCheckpoints checkpoints,
            ClusterStart start) {
        this.node = node;
        this.control = control;
        this.bound = bound;
        this.known = start.known();
        this.security = start.wires().security();
        this.checkpoints = checkpoints;
        this.drainTimeout = start.options().drainTimeout();
    }

    /// Describes a node.
    ///
    /// @return a builder
    public static ClusterRuntimeBuilder builder() {
        return new ClusterRuntimeBuilder();
    }

    @Override
    public <R> JoinHandle<R> spawn(Call<R> call) {
        return node.spawn(call);
    }

    /// Starts a call on behalf of a user whom this program has authenticated. The user joins the chain of callers,
    /// so the call and all its children need the permissions of both the user and this node. Naming a user can only
    /// reduce the rights of a call.
    ///
    /// @param <R> the type of the result
    /// @param user the identity that policies match and logs name
    /// @param call the call
    /// @return its handle
    public <R> JoinHandle<R> spawnFor(Identity user, Call<R> call) {
        return node.spawnFor(user, call);
    }

    @Override
    public TaskId detach(Call<?> call) {
        return node.detach(call);
    }

    @Override
    public Explanation explain(Call<?> call) {
        return node.explain(call);
    }

    @Override
    public <R> JoinScope<R> scope(int window) {
        return node.scope(window);
    }

    @Override
    public <R> JoinScope<R> scope() {
        return node.scope();
    }

    @Override
    public ExecutorService executor() {
        return node.executor();
    }

    @Override
    public NodeInfo self() {
        return node.self();
    }

    @Override
    public List<NodeInfo> nodes() {
        return node.nodes();
    }

    @Override
    public Optional<NodeIncarnation> incarnationOf(NodeId id) {
        return node.incarnationOf(id);
    }

    @Override
    public NodeServices services() {
        return node.services();
    }

    /// The name of the cluster, which may come from the certificate.
    ///
    /// @return the name
    public String cluster() {
        return node.cluster();
    }

    /// The provider that authenticates the node's peers.
    ///
    /// @return the provider that the node was started with
    public SecurityProvider security() {
        return security;
    }

    /// The endpoint where the node listens, with the port that was bound.
    ///
    /// @return empty for a client
    public Optional<Endpoint> endpoint() {
        return Optional.ofNullable(bound);
    }

    /// The functions that the node knows, without those that operators use.
    ///
    /// @return in the order of their catalogues
    public Collection<FunctionDescriptor<?, ?>> functions() {
        return known.functions().stream()
                .filter(function -> !OPERATIONS.contains(function))
                .toList();
    }

    /// The calls that run or wait on this node, up to 1000, without operators' requests.
    ///
    /// @return a snapshot
    public List<TaskInfo> tasks() {
        return node.tasks();
    }

    /// The details of this node's calls, as operators see them.
    ///
    /// @return an object that reads the node's current state on each call
    public Inspection inspection() {
        return node.inspection();
    }

    /// Inspects and controls the whole cluster. Each node has ten seconds to answer.
    ///
    /// @return an operator that asks the nodes that this one knows
    public Operator operator() {
        return new Operator(this, ANSWER_TIMEOUT);
    }

    /// Ends what [ClusterRuntimeBuilder#holdCalls] has begun. Does nothing otherwise.
    public void acceptCalls() {
        node.acceptCalls();
    }

    // ---- checkpoints

    /// The store that the node was started with. An application may also keep its own checkpoints there, in scopes
    /// that do not begin with `tasks`. The runtime closes it.
    ///
    /// @return the store, or empty if there is none
    public Optional<CheckpointStore> checkpointStore() {
        return Optional.ofNullable(checkpoints.store());
    }

    /// The checkpoints of tasks in that store, including those of earlier processes of this node and of other
    /// nodes.
    ///
    /// @return access to them, or empty if there is no store
    public Optional<TaskCheckpoints> taskCheckpoints() {
        return Optional.ofNullable(checkpoints.tasks());
    }

    // ---- the cluster

    /// The cluster as this node knows it at this moment.
    ///
    /// @return a snapshot
    public ClusterView view() {
        if (isCentreOfStar()) { // under `hypha run`, the program may have begun before its first worker
            NodeBridge.of(node).awaitPeers();
        }
        return control.view();
    }

    boolean isCentreOfStar() {
        return control.isCentreOfStar();
    }

    /// Explains why nodes that this one dials are not connected. The texts are for people, and may change.
    ///
    /// @return one text for each such node, with its last error
    public List<String> connectionProblems() {
        return node.peers().disconnected();
    }

    /// Notifies a listener of every change of [#view] from now on.
    ///
    /// @param listener the listener
    /// @return removes the listener when it is closed
    public Runnable watch(ClusterListener listener) {
        return control.watch(listener);
    }

    /// Changes the node's labels. Calls that are already here stay; later ones are placed by the new labels.
    ///
    /// @param labels all labels, except those for the node's resources
    public void labels(Map<String, String> labels) {
        node.labels(labels);
        control.facts(facts -> facts.withLabels(labels));
    }

    /// Changes the node's taints. Calls on this node that do not tolerate a `NoExecute` taint are evicted,
    /// immediately or after the time that their tolerations allow. If the taint is removed before that,
    /// they stay.
    ///
    /// @param taints all taints
    public void taints(List<Taint> taints) {
        node.taints(taints);
        control.facts(facts -> facts.withTaints(taints));
    }

    /// Changes labels and taints on behalf of an operator.
    ///
    /// @return the node's labels and taints after the change
    NodeFacts change(NodeChange change) {
        AtomicReference<NodeFacts> changed = new AtomicReference<>(NodeFacts.NONE);
        control.facts(before -> {
            NodeFacts after = change.of(before);
            node.labels(after.labels());
            node.taints(after.taints());
            changed.set(after);
            return after;
        });
        return changed.get();
    }

    /// Declares another node dead, and returns whether it was present.
    boolean declareGone(NodeId other) {
        boolean wasCountedOn = services().declareGone(other);
        return control.declareGone(other) || wasCountedOn;
    }

    // ---- the end

    void exitWhenStuckFor(Duration time) {
        StuckExit exit = new StuckExit(this, time);
        stuckExit = exit;
        exit.start();
    }

    boolean exitsAsStuck() {
        @Nullable StuckExit exit = stuckExit;
        return exit != null && exit.hasBegun();
    }

    void closeOnShutdown() {
        ClosingHook closing = ClosingHook.of(self().id().name(), () -> {
            close();
            // This returns immediately, unless the program is already closing the runtime. The JVM must
            // not end before that is done.
            var unusedReport = left.completeOnTimeout(
                            DrainReport.nothing(node.id()),
                            TimeUnit.NANOSECONDS.convert(drainTimeout.multipliedBy(2)),
                            TimeUnit.NANOSECONDS)
                    .join();
        });
        hook = closing;
        var unusedStage = left.thenRun(closing::remove);
    }

    /// Drains the node and closes it: refuses new calls, completes the calls that the node runs and those that it
    /// has spawned, or moves them to other nodes, notifies the other nodes that it leaves, and closes.
    ///
    /// @param timeout how long to wait before the remaining calls are cancelled
    /// @return how the calls ended; an empty report if the runtime was closed before
    public DrainReport drain(Duration timeout) {
        control.draining();
        boolean first = leaving.compareAndSet(false, true);
        DrainReport report = node.leave(timeout);
        if (first) {
            left.complete(report);
        }
        return report;
    }

    /// Drains the node on behalf of a call that runs here. The drain does not wait for this call, and the node
    /// leaves after the call has ended.
    DrainReport drainFromInside(Duration timeout) {
        control.draining();
        DrainReport report;
        try {
            report = node.drain(timeout);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(
                    "the drain was interrupted; the node accepts no new calls; drain it again", e);
        }
        Thread.startVirtualThread(() -> {
            DrainReport unusedNothing = node.leave(OUTCOME_TIMEOUT);
            left.complete(report);
        });
        return report;
    }

    /// Completes when the node was drained and has left, whether a program or an operator requested this.
    ///
    /// @return how its calls ended
    public CompletionStage<DrainReport> left() {
        return left.minimalCompletionStage();
    }

    /// Ends immediately, as if the process had died: other nodes are not notified, and the calls that run here
    /// are interrupted. Intended for tests of how the other nodes react.
    public void kill() {
        @Nullable ClosingHook closing = hook;
        if (closing != null) {
            closing.remove();
        }
        checkpoints.abandon();
        node.kill();
        control.close();
    }

    @Override
    public void close() {
        DrainReport unusedReport = drain(drainTimeout);
    }
}
