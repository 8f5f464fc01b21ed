package dev.hypha.core;

import dev.hypha.Call;
import dev.hypha.DistributedRuntime;
import dev.hypha.DrainReport;
import dev.hypha.Explanation;
import dev.hypha.JoinHandle;
import dev.hypha.JoinScope;
import dev.hypha.NodeId;
import dev.hypha.NodeIncarnation;
import dev.hypha.NodeInfo;
import dev.hypha.NodeLabels;
import dev.hypha.Taint;
import dev.hypha.TaskId;
import dev.hypha.core.internal.bridge.CallerContext;
import dev.hypha.core.internal.caller.ClosureCallers;
import dev.hypha.core.internal.caller.Handle;
import dev.hypha.core.internal.caller.Scope;
import dev.hypha.core.internal.caller.ScopeWindow;
import dev.hypha.core.internal.caller.StartRate;
import dev.hypha.core.internal.frames.Callers;
import dev.hypha.core.internal.frames.FactsFrame;
import dev.hypha.core.internal.inspection.Listeners;
import dev.hypha.core.internal.inspection.SpawnObserver;
import dev.hypha.core.internal.support.Quiet;
import dev.hypha.core.internal.support.TimeLimit;
import dev.hypha.core.internal.support.Timers;
import dev.hypha.security.Identity;
import dev.hypha.spi.NodeReadings;
import dev.hypha.spi.RuntimeEvent;
import dev.hypha.spi.internal.DataFiles;
import dev.hypha.spi.internal.RuntimeClosed;
import dev.hypha.transport.Connection;
import dev.hypha.transport.Endpoint;
import dev.hypha.transport.FrameHandler;
import dev.hypha.transport.Hello;
import dev.hypha.transport.Transport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One node: a runtime that spawns calls, and runs the calls of other nodes.
///
/// An assembly creates it from a [NodeSpec], calls [#listen], and adds its [#peers]. [NodeParts] creates and
/// connects its parts.
public final class Node implements DistributedRuntime, NodeServices.Owner {
    private static final long NEWS_PERIOD_MILLIS = 20;

    private final NodeSpec spec;
    private final NodeParts parts;
    private final NodeBase base;
    private final NodeGauges gauges;
    private final Set<ExecutorService> executors = ConcurrentHashMap.newKeySet();
    private final List<Transport.Listener> listeners = new ArrayList<>();
    private volatile Runnable whenFreed = () -> {};

    private Node(NodeSpec spec) {
        this.spec = spec;
        this.parts = new NodeParts(spec, this, this::free);
        this.base = parts.base();
        this.gauges = new NodeGauges(parts, spec);
    }

    /// Starts a node that has no peers yet.
    ///
    /// @param spec the settings and parts of the node
    /// @return the node
    public static Node start(NodeSpec spec) {
        return start(spec, false);
    }

    /// Starts a node whose readings say `CONNECTING` until [#ready], so that probes do not find it ready before it
    /// listens.
    ///
    /// @param spec what it consists of
    /// @return the node
    public static Node startUnready(NodeSpec spec) {
        return start(spec, true);
    }

    /// Ends what [#startUnready] has begun.
    public void ready() {
        gauges.starting(false);
    }

    /// Chooses the entries of the spawning thread's MDC that go with each call, into the log of its function.
    ///
    /// @param keys their keys
    /// @throws IllegalArgumentException if there are too many, or one is blank or too long
    public void logContextKeys(List<String> keys) {
        base.logContextKeys(CallerContext.checked(keys));
    }

    /// Gives the setups of units what the node's own setups can read.
    ///
    /// @param prepared what those have made
    public void setUpBy(PreparedNode prepared) {
        base.units().setUpBy(prepared);
    }

    /// Lets calls of other nodes wait until [#acceptCalls]. Must be called before the node listens.
    public void holdCalls() {
        parts.executions().queue().holdOthers(true);
    }

    /// Starts the calls that wait because of [#holdCalls], and later ones as usual.
    public void acceptCalls() {
        parts.executions().queue().holdOthers(false);
    }

    private static Node start(NodeSpec spec, boolean unready) {
        Node node = new Node(spec);
        node.gauges.starting(unready);
        Routing routing = node.parts.routing();
        Executions executions = node.parts.executions();
        Timers timers = node.base.timers();
        timers.everyMillis(NEWS_PERIOD_MILLIS, node::tick);
        timers.everyMillis(NodeHealth.PERIOD_MILLIS, () -> routing.health().report(routing.destinations()));
        timers.everyMillis(SuspectCalls.PERIOD_MILLIS, routing.suspects()::look);
        timers.everyMillis(ThreadLocalWatch.PERIOD_MILLIS, new ThreadLocalWatch(node.id(), executions)::look);
        Carriers.retain();
        timers.everyMillis(ResourceWatch.PERIOD_MILLIS, new ResourceWatch(executions.queue())::look);
        @Nullable Listeners listeners = node.base.events().listeners();
        if (listeners != null) {
            listeners.started(node.gauges);
        }
        return node;
    }

    private void tick() {
        base.clock().tick();
        parts.records().history().tick();
        parts.records().feeds().tick();
        parts.executions().tellNews();
        parts.executions().processors().tick();
        parts.routing().balancing().tick();
        parts.routing().detours().tick();
        parts.unsent().tick();

        parts.routing().undecided().look();
        parts.executions().host().futureWaits().look();
    }

    /// Accepts calls of other nodes at an endpoint.
    ///
    /// @param endpoint the endpoint; it may leave the choice of a port to the system
    /// @return the actual endpoint
    public synchronized Endpoint listen(Endpoint endpoint) {
        Transport.Listener listener = spec.transport()
                .listen(endpoint, base.hello(), base.values(), new FrameHandler.Factory() {
                    @Override
                    public FrameHandler create(Connection connection) {
                        return accept(connection);
                    }

                    @Override
                    public Duration reconnectGrace() {
                        return base.reconnectGrace();
                    }
                });
        listeners.add(listener);
        return listener.endpoint();
    }

    private CalleeSession accept(Connection connection) {
        CalleeSession session =
                new CalleeSession(base, parts.executions(), parts.routing().witnesses(), connection);
        parts.executions().add(session);
        base.agreements().offer(connection);
        base.gossip().opened(connection);
        base.services().opened(connection);
        base.events().connectionOpened(connection, RuntimeEvent.Opening.ACCEPTED, 0);
        if (base.status().isDraining()) {
            session.goAway();
            if (base.status().isSettled()) {
                session.settled();
            }
        }
        Hello hello = base.hello();
        FactsFrame now = base.facts().claimed();
        if (!now.labels().equals(hello.labels()) || !now.taints().equals(hello.taints())) {
            session.tell(now);
        }
        base.functions().abilities().unexpectedBy(connection.peer(), hello).ifPresent(connection::send);
        parts.unitHost().tell(session);
        return session;
    }

    /// The other nodes to which this one sends calls.
    ///
    /// @return the peers
    public Peers peers() {
        return parts.peers();
    }

    /// Exchanges packets with the nodes that are connected to this one.
    ///
    /// @return the exchange
    public Gossip gossip() {
        return base.gossip();
    }

    @Override
    public NodeServices services() {
        return base.services();
    }

    /// The parts of the node.
    NodeParts parts() {
        return parts;
    }

    // ---- spawning

    @Override
    public <R> JoinHandle<R> spawn(Call<R> call) {
        return spawn(call, TimeLimit.NONE, null);
    }

    /// Starts a call of a scope.
    ///
    /// @param scope the time limit of the scope
    <R> Handle<R> spawn(Call<R> call, TimeLimit scope, @Nullable StartRate rate) {
        SpawnedCall<R> spawned = newCall(call, false);
        if (rate != null) {
            spawned.extras().limitBy(rate);
        }
        parts.dispatcher().spawn(spawned, scope);
        return spawned;
    }

    /// Starts a call that needs the permissions of a user in addition to those of this node.
    ///
    /// @param <R> the type of the result
    /// @param user the user
    /// @param call the call
    /// @return its handle
    public <R> JoinHandle<R> spawnFor(Identity user, Call<R> call) {
        SpawnedCall<R> spawned = newCall(call, false);
        spawned.extras().actFor(spawned.callers().and(user));
        parts.dispatcher().spawn(spawned, TimeLimit.NONE);
        return spawned;
    }

    @Override
    public TaskId detach(Call<?> call) {
        if (call.function().declaredOptions().hasFiles()) {
            throw new IllegalArgumentException(DataFiles.refusalOfLasting("a detached call"));
        }
        SpawnedCall<?> spawned = newCall(call, true);
        parts.dispatcher().spawn(spawned, TimeLimit.NONE);
        return spawned.id();
    }

    <R> SpawnedCall<R> newCall(Call<R> call, boolean detached) {
        parts.dispatcher().checkSpawn();
        long number = parts.dispatcher().open().nextNumber();
        @Nullable Execution parent = Execution.currentOrNull();
        @Nullable Listeners listeners = base.events().listeners();
        SpawnedCall<R> spawned =
                new SpawnedCall<>(base.units().routed(call), parts.dispatcher(), number, parent, detached);
        Callers kept = parent == null ? ClosureCallers.kept() : Callers.NONE;
        if (!kept.isNone()) {
            spawned.actForOwner(kept.binding(_ -> true).identities());
        }
        if (listeners != null) {
            spawned.observer = new SpawnObserver(listeners.spawned(spawned));
        }
        return spawned;
    }

    @Override
    public Explanation explain(Call<?> call) {
        base.awaitPeers(true);
        return parts.routing()
                .destinations()
                .explain(base.units().routed(call), parts.dispatcher().open().lastNumber() + 1);
    }

    @Override
    public <R> JoinScope<R> scope(int window) {
        return scope(ScopeWindow.fixed(window));
    }

    @Override
    public <R> JoinScope<R> scope() {
        return scope(ScopeWindow.adaptive());
    }

    private <R> JoinScope<R> scope(ScopeWindow window) {
        return scope(window, this::spawn);
    }

    <R> JoinScope<R> scope(ScopeWindow window, Scope.Spawner<R> spawner) {
        return new Scope<>(
                this,
                () -> base.awaitPeers(false),
                spawner,
                () -> new Speculation<>(parts.dispatcher()),
                folder -> base.units().remembering(spec.bindings()).open(folder),
                base.sendsNoCalls() ? ScopeWindow.asMemoryAllows() : window,
                spec.options().cancelGrace(),
                parts.unsent().inputs());
    }

    @Override
    public ExecutorService executor() {
        if (base.status().isRetired() || base.status().isClosed()) {
            throw RuntimeClosed.refusalOf(id());
        }
        executors.removeIf(ExecutorService::isTerminated);
        ThreadFactory threads = Thread.ofVirtual().name("hypha-closure-", 0).factory();
        ExecutorService executor = Executors.newThreadPerTaskExecutor(task ->
                threads.newThread(ClosureCallers.keeping(base.propagators().keeping(task))));
        executors.add(executor);
        return executor;
    }

    @Override
    public NodeInfo self() {
        return base.self();
    }

    /// Changes the node's labels. Calls that are already here stay; later ones are placed by the new labels.
    ///
    /// @param claimed all labels, except restricted ones and those that represent the node's resources
    /// @throws IllegalArgumentException `HYP-AUTH-005` if some are restricted
    public synchronized void labels(Map<String, String> claimed) {
        tell(base.facts().labels(claimed));
    }

    /// Changes the node's taints. Calls on this node that do not tolerate a `NoExecute` taint are evicted:
    /// waiting calls end as `NotStarted` and move to another node, running calls are cancelled and end as
    /// `Evicted`. This happens immediately, or after the shortest time that their tolerations allow. If the taint
    /// is removed before that, the calls stay.
    ///
    /// @param taints all taints
    public synchronized void taints(List<Taint> taints) {
        tell(base.facts().taints(taints));
        parts.executions().evictions().changed(taints);
    }

    private void tell(FactsFrame changed) {
        parts.peers().changed();
        parts.executions().tell(changed);
    }

    @Override
    public List<NodeInfo> nodes() {
        base.awaitPeers(true);
        return parts.peers().nodes();
    }

    @Override
    public Optional<NodeIncarnation> incarnationOf(NodeId id) {
        base.awaitPeers(true);
        return parts.peers().nodesWithAmounts().stream()
                .filter(each -> each.id().equals(id) && each.state() != NodeInfo.State.CONNECTING)
                .flatMap(each -> Stream.ofNullable(each.labels().get(NodeLabels.INCARNATION)))
                .map(number -> new NodeIncarnation(id, Long.parseLong(number)))
                .findFirst();
    }

    // ---- running

    /// The calls that run or wait on this node, except operators' requests.
    ///
    /// @return a snapshot
    public List<TaskInfo> tasks() {
        return inspection().tasks(TaskQuery.ALL).tasks();
    }

    /// Gives operators information about the calls on this node.
    ///
    /// @return an object that reads the current state for each request
    public Inspection inspection() {
        return new Inspection(parts);
    }

    // ---- leaving

    /// Accepts no more calls from this program, except those that running tasks spawn. Calls from other nodes are
    /// still accepted.
    public void retire() {
        base.status().retire();
    }

    /// Waits until several nodes have no more work at the same time: no call runs or waits there, and no call
    /// that they have spawned is unfinished on other nodes.
    ///
    /// @param nodes the nodes
    /// @param timeout how long to wait
    /// @return whether they were quiet in time
    /// @throws InterruptedException if interrupted while waiting
    public static boolean awaitQuiet(Collection<Node> nodes, Duration timeout) throws InterruptedException {
        return Quiet.await(
                timeout,
                () -> nodes.stream().allMatch(node -> node.parts.dispatcher().isQuiet(null)));
    }

    /// Refuses new calls, gives back calls that have not started, and moves running calls that have made a
    /// checkpoint to other nodes. Then waits until the other calls have ended, and those that this node has
    /// spawned elsewhere. It does not wait for a call that drains its own node.
    ///
    /// @param timeout how long to wait before the remaining calls are cancelled
    /// @return how the calls ended
    /// @throws InterruptedException if interrupted while waiting
    public DrainReport drain(Duration timeout) throws InterruptedException {
        return parts.departure().drain(timeout);
    }

    @Override
    public void close() {
        DrainReport unusedReport = leave(spec.options().drainTimeout());
    }

    /// Sets an action that runs after the drain, before the connections are closed.
    ///
    /// @param action must not throw; does nothing by default, and is not called by [#kill]
    public void farewell(Runnable action) {
        parts.departure().farewell(action);
    }

    /// Sets an action that frees other resources together with the node, however the node ends.
    ///
    /// @param action must not throw; does nothing by default
    public void whenFreed(Runnable action) {
        whenFreed = action;
    }

    /// Drains the node, then frees everything. An interrupt shortens the wait, and is kept for later code.
    ///
    /// @param timeout how long to wait before the remaining calls are cancelled
    /// @return how the calls ended; an empty report if the node had already left
    public DrainReport leave(Duration timeout) {
        return leave(timeout, Duration.ZERO, () -> {});
    }

    /// The same for one of several nodes that close together.
    ///
    /// @param timeout as for [#leave(Duration)]
    /// @param spent the part of it that is over
    /// @param beforeServices runs between the end of the calls and that of the services
    /// @return how the calls ended
    public DrainReport leave(Duration timeout, Duration spent, Runnable beforeServices) {
        return parts.departure().leave(timeout, spent, beforeServices);
    }

    /// Also sends the checkpoints of calls that this node spawns to a sink.
    ///
    /// @param sink the sink; [TaskCheckpointSink#NONE] for none
    public void keepCheckpointsIn(TaskCheckpointSink sink) {
        base.keepCheckpointsIn(sink);
    }

    // ---- fencing

    /// Stops starting calls that are unsafe to run twice, here or on other nodes, because this node may be on the
    /// losing side of a partition. Such calls end with [dev.hypha.Failure.Fenced], and those that wait are given
    /// back. Running calls continue, and idempotent calls start as usual.
    ///
    /// @param reason the reason, for messages
    /// @param policy the calls that may still start
    public void fence(String reason, FencePolicy policy) {
        parts.fencing().raise(reason, policy);
    }

    /// Starts all kinds of calls again.
    public void unfence() {
        parts.fencing().lower();
    }

    /// Ends immediately, as if the process had died. Connections are aborted first and without notice, so that no
    /// outcomes of the interrupted calls are sent.
    public void kill() {
        parts.departure().kill();
    }

    private synchronized void free(Consumer<Transport> ending) {
        base.facts().close();
        executors.forEach(ExecutorService::shutdownNow);
        if (base.reconnectGrace().isZero()) { // else the transport does it, when the last outcomes have arrived
            listeners.forEach(Transport.Listener::close);
        }
        ending.accept(spec.transport());
        base.services().stop();
        parts.executions().host().programs().close();
        base.files().close();
        parts.executions().host().pools().close();
        base.timers().close();
        parts.executions().processors().close();
        Carriers.release();
        parts.dispatcher().pending().nodeClosed();
        parts.routing().undecided().look();
        whenFreed.run();
        @Nullable Listeners known = base.events().listeners();
        if (known != null) {
            known.stopped(gauges);
        }
    }

    // ---- for assemblies

    /// Reports an event to the node's listeners. The event is created only if there are listeners.
    ///
    /// @param event creates the event for this node
    public void tell(Function<NodeId, RuntimeEvent> event) {
        base.events().report(event);
    }

    /// The current readings of this node.
    ///
    /// @return the readings
    public NodeReadings readings() {
        return gauges;
    }

    /// The node's name.
    ///
    /// @return the id
    public NodeId id() {
        return spec.identity().id();
    }

    /// The name of the cluster that it belongs to.
    ///
    /// @return the name
    public String cluster() {
        return spec.identity().cluster();
    }

    /// The current load of the node.
    ///
    /// @return the number of running and waiting calls, in thousandths of the number that may run at the
    ///     same time
    public int loadPerMille() {
        long busy = parts.executions().queue().load();
        return (int) Math.min(Integer.MAX_VALUE, busy * 1000 / spec.options().concurrency());
    }

    /// The origin of this node's task ids.
    ///
    /// @return a random number, new at every start
    public long incarnation() {
        return base.hello().incarnation();
    }

    /// When the node started, as it reports it to others.
    ///
    /// @return milliseconds since 1970
    public long startedAtMillis() {
        return base.hello().startedAtMillis();
    }
}
