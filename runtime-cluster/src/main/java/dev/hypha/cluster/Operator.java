package dev.hypha.cluster;

import dev.hypha.Call;
import dev.hypha.ClusterNode;
import dev.hypha.DrainReport;
import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.NodeFacts;
import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.Outcome;
import dev.hypha.Placement;
import dev.hypha.TaskId;
import dev.hypha.Toleration;
import dev.hypha.core.Avoidance;
import dev.hypha.core.ConnectionInfo;
import dev.hypha.core.EndedQuery;
import dev.hypha.core.EndedTasks;
import dev.hypha.core.FanOut;
import dev.hypha.core.FunctionInfo;
import dev.hypha.core.FunctionLimit;
import dev.hypha.core.FunctionWaits;
import dev.hypha.core.NamedTask;
import dev.hypha.core.NamedTasks;
import dev.hypha.core.NodeActivity;
import dev.hypha.core.NodeLoad;
import dev.hypha.core.NodeTimeline;
import dev.hypha.core.NodeTotals;
import dev.hypha.core.ProcessorLoad;
import dev.hypha.core.ProcessorUse;
import dev.hypha.core.TaskEventFilter;
import dev.hypha.core.TaskPage;
import dev.hypha.core.TaskPast;
import dev.hypha.core.TaskQuery;
import dev.hypha.core.TaskReasons;
import dev.hypha.core.TaskReport;
import dev.hypha.core.TaskSearch;
import dev.hypha.core.TaskStack;
import dev.hypha.core.TimelineQuery;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.security.Identity;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Inspects and controls a running cluster. It calls special functions of each node, which need their own
/// permissions, and which also run on nodes that are full or draining.
///
/// ```java
/// Answers<TaskPage> tasks = runtime.operator().tasks(TaskQuery.ALL);
/// ```
///
/// Methods block, and may be called from any thread.
public final class Operator {
    /// The time added to that of the drain, for sending the call and for the end of cancelled calls.
    private static final Duration DRAIN_SLACK = Duration.ofSeconds(30);
    /// Places the calls of operators. They also run on nodes that keep all other calls away.
    private static final Placement ANY = Placement.ANY.tolerating(Toleration.everything());

    private static final String NO_HISTORY = "its version keeps neither ended tasks nor their logs; upgrade it";

    private final ClusterRuntime runtime;
    private final Duration patience;
    private final Optional<Identity> user;
    private final Optional<Set<NodeId>> only;

    Operator(ClusterRuntime runtime, Duration patience) {
        this(runtime, patience, Optional.empty(), Optional.empty());
    }

    private Operator(ClusterRuntime runtime, Duration patience, Optional<Identity> user, Optional<Set<NodeId>> only) {
        this.user = user;
        this.only = only;
        this.runtime = runtime;
        this.patience = patience;
    }

    /// Returns an operator with another time limit for each node's answer.
    ///
    /// @param time how long to wait
    /// @return an operator
    public Operator waiting(Duration time) {
        return new Operator(runtime, time, user, only);
    }

    /// Returns an operator whose requests need the permissions of a user too: see [ClusterRuntime#spawnFor].
    ///
    /// @param identity the user
    /// @return an operator
    public Operator onBehalfOf(Identity identity) {
        return new Operator(runtime, patience, Optional.of(identity), only);
    }

    /// Returns an operator that asks only some nodes where it would ask all.
    ///
    /// @param nodes the nodes
    /// @return an operator
    public Operator asking(Collection<NodeId> nodes) {
        return new Operator(runtime, patience, user, Optional.of(Set.copyOf(nodes)));
    }

    /// Returns the cluster as one node sees it. Asks any connected node, and another one if that one does not
    /// answer. It needs the permission `read-state`.
    ///
    /// @return all nodes of its view, or why the first node that was asked did not answer
    /// @throws InterruptedException if interrupted while waiting
    public Outcome<List<ClusterNode>> nodes() throws InterruptedException {
        if (runtime.isCentreOfStar()) {
            return new Outcome.Success<>(runtime.view().nodes());
        }
        Outcome<List<ClusterNode>> first = nodes(ANY);
        if (first instanceof Outcome.Success<?>) {
            return first;
        }
        for (NodeInfo each : runtime.nodes()) {
            if (each.runsCalls() && each.state() == NodeInfo.State.ACTIVE) {
                Outcome<List<ClusterNode>> next = nodes(ANY.pinnedTo(each.id()));
                if (next instanceof Outcome.Success<?>) {
                    return next;
                }
            }
        }
        return first;
    }

    private Outcome<List<ClusterNode>> nodes(Placement where) throws InterruptedException {
        return spawn(OperationsCalls.nodes().on(where).within(patience)).outcome();
    }

    /// Returns which code of the application each worker runs. It needs the permission `read-state`.
    ///
    /// @return their versions; nodes of older versions of Hypha are left out
    /// @throws InterruptedException if interrupted while waiting
    public Answers<ApplicationVersion> applications() throws InterruptedException {
        return ask(OperationsCalls.application(), workers()).withoutOlder();
    }

    /// Returns a hash of the file that each worker would start for a program, by which `remember` notices a change.
    /// It needs the permission `read-state`.
    ///
    /// @param name as in a command, such as `ffmpeg`
    /// @return empty for a worker that lacks the program; workers of older versions are left out
    /// @throws InterruptedException if interrupted while waiting
    public Answers<Optional<Long>> programHashes(String name) throws InterruptedException {
        return ask(OperationsCalls.programHash(name), workers()).withoutOlder();
    }

    /// Returns which release of Hypha each worker runs. It needs the permission `read-state`.
    ///
    /// @return the answers; the first four releases are recognized by the features of their handshake
    /// @throws InterruptedException if interrupted while waiting
    public Answers<HyphaRelease> releases() throws InterruptedException {
        Answers<HyphaRelease> answers = ask(OperationsCalls.release(), workers());
        Map<NodeId, Long> features = new HashMap<>();
        for (NodeId each : answers.older()) {
            NodeBridge.of(runtime).featuresOf(each).ifPresent(bits -> features.put(each, bits));
        }
        return answers.completedBy(new Answers<>(features, Map.of()), HyphaRelease::offering);
    }

    /// Returns the tasks of all nodes. It needs the permission `read-state`.
    ///
    /// @param query selects the tasks
    /// @return the oldest ones of each node
    /// @throws InterruptedException if interrupted while waiting
    public Answers<TaskPage> tasks(TaskQuery query) throws InterruptedException {
        return ask(OperationsCalls.tasks(query), workers());
    }

    /// Returns the tasks of some nodes.
    ///
    /// @param query selects the tasks
    /// @param nodes the nodes
    /// @return the oldest ones of each node
    /// @throws InterruptedException if interrupted while waiting
    public Answers<TaskPage> tasks(TaskQuery query, Collection<NodeId> nodes) throws InterruptedException {
        return ask(OperationsCalls.tasks(query), nodes);
    }

    /// Returns the tasks of all nodes with the names of their calls. The search can also select by these names. It
    /// needs the permission `read-state`.
    ///
    /// ```java
    /// runtime.operator().find(new TaskSearch(TaskQuery.ALL, "orders-17"));
    /// ```
    ///
    /// @param search selects the tasks
    /// @return the oldest ones of each node
    /// @throws InterruptedException if interrupted while waiting
    public Answers<NamedTasks> find(TaskSearch search) throws InterruptedException {
        return find(search, workers());
    }

    /// Returns the tasks of some nodes with the names of their calls.
    ///
    /// A node of an older version does not know names: it returns its tasks without them, and does not answer a
    /// search for a name.
    ///
    /// @param search selects the tasks
    /// @param nodes the nodes
    /// @return the oldest ones of each node
    /// @throws InterruptedException if interrupted while waiting
    public Answers<NamedTasks> find(TaskSearch search, Collection<NodeId> nodes) throws InterruptedException {
        Answers<NamedTasks> answers = ask(OperationsCalls.find(search), nodes);
        return search.name().isEmpty()
                ? answers.completedBy(tasks(search.query(), answers.older()), Operator::unnamed)
                : answers.explainingOlder("its version does not support names of calls; search by function instead");
    }

    private static NamedTasks unnamed(TaskPage page) {
        return new NamedTasks(
                page.tasks().stream()
                        .map(task -> new NamedTask(task, Optional.empty()))
                        .toList(),
                page.total());
    }

    /// Returns the names that callers gave to some tasks. Only nodes that run these tasks, or have spawned them,
    /// know the names. It needs the permission `read-state`.
    ///
    /// @param ids the tasks
    /// @return the names of those that have one
    /// @throws InterruptedException if interrupted while waiting
    public Map<TaskId, String> names(Collection<TaskId> ids) throws InterruptedException {
        Map<TaskId, String> names = new HashMap<>();
        ask(OperationsCalls.names(List.copyOf(ids)), workers())
                .answered()
                .values()
                .forEach(names::putAll);
        return names;
    }

    /// Returns what each node knows about a task. It needs the permission `read-state`.
    ///
    /// @param id the task
    /// @return the answers of the nodes that know the task
    /// @throws InterruptedException if interrupted while waiting
    public Answers<TaskReport> describe(TaskId id) throws InterruptedException {
        return ask(OperationsCalls.describe(id), workers()).that(TaskReport::isKnown);
    }

    /// Counts the calls that a task has spawned, while it runs and as long as its node remembers it. It needs the
    /// permission `read-state`.
    ///
    /// ```java
    /// JoinHandle<Long> report = runtime.spawn(WordCountCalls.words("to be"));
    /// runtime.operator().fanOut(report.id()).answered().values().stream().findAny()
    ///         .ifPresent(calls -> System.out.println(calls.succeeded() + " of " + calls.total()));
    /// ```
    ///
    /// @param id the task
    /// @return at most one answer, for the latest attempt that spawned calls; older nodes are left out
    /// @throws InterruptedException if interrupted while waiting
    public Answers<FanOut> fanOut(TaskId id) throws InterruptedException {
        Answers<FanOut> all = ask(OperationsCalls.fanOut(id), workers())
                .withoutOlder()
                .that(Optional::isPresent)
                .map(Optional::orElseThrow);
        return all.that(each -> all.answered().values().stream().noneMatch(other -> other.attempt() > each.attempt()));
    }

    /// Returns what the tasks of all nodes wait for. It needs the permission `read-state`.
    ///
    /// @return the functions with a task that waits for calls, by name; nodes of older versions are left out
    /// @throws InterruptedException if interrupted while waiting
    public Answers<Map<String, FunctionWaits>> waits() throws InterruptedException {
        return ask(OperationsCalls.waits(), workers()).withoutOlder();
    }

    /// Explains why a task runs or waits, and why it is on its node, according to the nodes that know it. It
    /// needs the permission `read-state`.
    ///
    /// @param id the task
    /// @return the answers of the nodes that know the task
    /// @throws InterruptedException if interrupted while waiting
    public Answers<TaskReasons> explain(TaskId id) throws InterruptedException {
        return ask(OperationsCalls.explain(id), workers()).that(TaskReasons::isKnown);
    }

    /// Returns the stack of a task's thread. It needs the permission `read-state`.
    ///
    /// @param id the task
    /// @return the answer of the node where it runs or waits
    /// @throws InterruptedException if interrupted while waiting
    public Answers<Optional<TaskStack>> stack(TaskId id) throws InterruptedException {
        return ask(OperationsCalls.stack(id), workers()).that(Optional::isPresent);
    }

    /// Asks a task to stop, whichever node has spawned it. Its caller receives the outcome that it was cancelled.
    /// It needs the permission `cancel` for the task's function.
    ///
    /// @param id the task
    /// @return the nodes that knew it
    /// @throws InterruptedException if interrupted while waiting
    public Answers<Boolean> cancel(TaskId id) throws InterruptedException {
        return ask(OperationsCalls.cancel(id), workers()).that(known -> known);
    }

    /// Returns the functions of all nodes. It needs the permission `read-state`.
    ///
    /// @return the functions of applications
    /// @throws InterruptedException if interrupted while waiting
    public Answers<List<FunctionInfo>> functions() throws InterruptedException {
        return ask(OperationsCalls.functions(), workers());
    }

    /// Returns the current load of all nodes. It needs the permission `read-state`.
    ///
    /// @return their slots, processes and functions
    /// @throws InterruptedException if interrupted while waiting
    public Answers<NodeLoad> load() throws InterruptedException {
        return ask(OperationsCalls.load(), workers());
    }

    /// Returns the load of all nodes, with the ages of their tasks and a summary of the ended ones. Nodes of older
    /// versions report only their load. It needs the permission `read-state`.
    ///
    /// @return their slots, processes and functions
    /// @throws InterruptedException if interrupted while waiting
    public Answers<NodeActivity> activity() throws InterruptedException {
        Answers<NodeActivity> answers = ask(OperationsCalls.activity(), workers());
        return answers.completedBy(ask(OperationsCalls.load(), answers.older()), NodeActivity::of);
    }

    /// Asks the workers for their counters: attempts and their durations by function, and the heap after collection.
    ///
    /// @return the answers, without the nodes of older versions
    /// @throws InterruptedException if interrupted while waiting
    public Answers<NodeTotals> totals() throws InterruptedException {
        return ask(OperationsCalls.totals(), workers()).withoutOlder();
    }

    /// Returns how the calls of all nodes use their processors. It needs the permission `read-state`.
    ///
    /// @return the answers, without the nodes of older versions
    /// @throws InterruptedException if interrupted while waiting
    public Answers<ProcessorLoad> processors() throws InterruptedException {
        return ask(OperationsCalls.processors(), workers()).withoutOlder();
    }

    /// Returns the limits of functions for which calls wait on each node. It needs the permission `read-state`.
    ///
    /// @return the answers, without the nodes of older versions
    /// @throws InterruptedException if interrupted while waiting
    public Answers<List<FunctionLimit>> limits() throws InterruptedException {
        return ask(OperationsCalls.limits(), workers()).withoutOlder();
    }

    /// Returns the open connections of each node. It needs the permission `read-state`.
    ///
    /// @return the answers, without the nodes of older versions
    /// @throws InterruptedException if interrupted while waiting
    public Answers<List<ConnectionInfo>> connections() throws InterruptedException {
        return ask(OperationsCalls.connections(), workers()).withoutOlder();
    }

    /// Returns whether some tasks compute, wait by themselves, or wait for a processor. It needs the permission
    /// `read-state`.
    ///
    /// @param ids the tasks
    /// @return for each node, its tasks that do one of these; nodes of older versions are left out
    /// @throws InterruptedException if interrupted while waiting
    public Answers<Map<TaskId, ProcessorUse>> processorUses(Collection<TaskId> ids) throws InterruptedException {
        return ask(OperationsCalls.processorUses(List.copyOf(ids)), ids.isEmpty() ? List.of() : workers())
                .withoutOlder();
    }

    /// Finds the tasks that wait for their calls, or have made some and ended. It needs the permission `read-state`.
    ///
    /// @param ids the tasks to look at
    /// @return those of each node; nodes of older versions are left out
    /// @throws InterruptedException if interrupted while waiting
    public Answers<List<TaskId>> parents(Collection<TaskId> ids) throws InterruptedException {
        return ask(OperationsCalls.parents(List.copyOf(ids)), ids.isEmpty() ? List.of() : workers())
                .withoutOlder();
    }

    /// Returns when calls ran on each node. It needs the permission `read-state`.
    ///
    /// @param query selects the calls
    /// @return the answers, also of nodes that ran none
    /// @throws InterruptedException if interrupted while waiting
    public Answers<NodeTimeline> timeline(TimelineQuery query) throws InterruptedException {
        return ask(OperationsCalls.timeline(query), workers())
                .explainingOlder("its version reports no timeline; upgrade it");
    }

    /// Returns the ended tasks that the nodes remember. It needs the permission `read-state`.
    ///
    /// @param query selects the tasks
    /// @return the latest ones of each node
    /// @throws InterruptedException if interrupted while waiting
    public Answers<EndedTasks> ended(EndedQuery query) throws InterruptedException {
        return ask(OperationsCalls.ended(query), workers()).explainingOlder(NO_HISTORY);
    }

    /// Returns the ended attempts of a task, and its last log lines. It needs the permission `read-state`.
    ///
    /// @param id the task
    /// @return the answers of the nodes that run the task or remember it
    /// @throws InterruptedException if interrupted while waiting
    public Answers<TaskPast> past(TaskId id) throws InterruptedException {
        return ask(OperationsCalls.past(id), workers())
                .that(Optional::isPresent)
                .map(Optional::orElseThrow)
                .explainingOlder(NO_HISTORY);
    }

    /// Returns the questions about calls that have failed for good.
    ///
    /// @return an object that asks the same nodes, for the same user
    public FailureOperator failures() {
        return new FailureOperator(this);
    }

    /// Returns the nodes that run calls, from the view of this node and, if it answers, that of another one.
    ///
    /// @return without those that have left or died
    /// @throws InterruptedException if interrupted while waiting
    public Collection<NodeId> workers() throws InterruptedException {
        if (only.isPresent()) {
            return only.get();
        }
        Set<NodeId> workers = new TreeSet<>();
        // a client that has just joined may know few nodes
        if (nodes() instanceof Outcome.Success<List<ClusterNode>>(List<ClusterNode> known)) {
            add(known, workers);
        }
        add(runtime.view().nodes(), workers);
        runtime.nodes().stream()
                .filter(node -> node.runsCalls()
                        && node.state() != NodeInfo.State.LEFT
                        && node.state() != NodeInfo.State.CONNECTING) // the name may be an address instead of a node
                .forEach(node -> workers.add(node.id()));
        return workers;
    }

    private static void add(List<ClusterNode> nodes, Set<NodeId> workers) {
        for (ClusterNode each : nodes) {
            if (each.state().isPresent() && each.facts().runsCalls()) {
                workers.add(each.id());
            }
        }
    }

    /// Returns which callers avoid each worker, because calls fail there that succeed on other nodes. It needs the
    /// permission `read-state`.
    ///
    /// @return the list of each worker, usually empty; workers of older versions are left out, as they cannot know
    /// @throws InterruptedException if interrupted while waiting
    public Answers<List<Avoidance>> avoidances() throws InterruptedException {
        return ask(OperationsCalls.avoidances(), workers()).withoutOlder();
    }

    /// Drains a node, which then leaves the cluster. It needs the permission `drain`.
    ///
    /// @param node the node
    /// @param within how long running calls may continue before they are cancelled
    /// @return how its calls ended, or why it was not drained
    /// @throws InterruptedException if interrupted while waiting
    public Outcome<DrainReport> drain(NodeId node, Duration within) throws InterruptedException {
        return spawn(OperationsCalls.drain(within).on(ANY.pinnedTo(node)).within(within.plus(DRAIN_SLACK)))
                .outcome();
    }

    /// Changes labels and taints of a node until it is restarted. It needs the permission `administer`.
    ///
    /// @param node the node
    /// @param change the change
    /// @return the node's labels and taints after the change, or why nothing was changed
    /// @throws InterruptedException if interrupted while waiting
    public Outcome<NodeFacts> change(NodeId node, NodeChange change) throws InterruptedException {
        return spawn(OperationsCalls.change(change).on(ANY.pinnedTo(node)).within(patience))
                .outcome();
    }

    /// Declares a node dead on all workers and here, without waiting for the failure detector. Its calls end as after
    /// any loss. If it still runs, it returns by itself. Other clients notice within six seconds, but their
    /// connections with a reconnect grace still wait.
    ///
    /// @param node a node that is gone, such as one whose machine was switched off
    /// @return for each other worker, whether it still counted the node as present
    /// @throws InterruptedException if interrupted while waiting
    public Answers<Boolean> declareGone(NodeId node) throws InterruptedException {
        // This node's own view, because a question could go to the node that is gone.
        Set<NodeId> others = presentWorkers();
        others.remove(node);
        Answers<Boolean> answers = ask(OperationsCalls.declareGone(node), others)
                .explainingOlder("its version waits for its failure detector");
        if (others.isEmpty() ? user.isEmpty() : !answers.answered().isEmpty()) {
            boolean unusedPresence = runtime.declareGone(node);
        }
        return answers;
    }

    /// Reports the tasks that start and end on all workers, and the resources that they take and release. Events that
    /// happen after this method has returned are reported once, or as a gap; those of one node keep their order.
    ///
    /// @param filter selects the events on the nodes, which keep nothing while nobody subscribes
    /// @param listener is called by one thread, up to a tenth of a second after an event
    /// @return the subscription, to close it
    /// @throws InterruptedException if interrupted while waiting for the workers
    public TaskSubscription subscribe(TaskEventFilter filter, TaskEventListener listener) throws InterruptedException {
        return TaskSubscription.start(this, filter, listener);
    }

    /// The workers of this node's view, without asking any.
    Set<NodeId> presentWorkers() {
        Set<NodeId> workers = new TreeSet<>();
        add(List.copyOf(runtime.view().nodes()), workers);
        only.ifPresent(workers::retainAll);
        return workers;
    }

    <R> JoinHandle<R> send(Call<R> question, NodeId node) {
        return spawn(question.on(ANY.pinnedTo(node)).within(patience));
    }

    private <R> JoinHandle<R> spawn(Call<R> call) {
        return user.isPresent() ? runtime.spawnFor(user.get(), call) : runtime.spawn(call);
    }

    /// Asks all nodes at the same time.
    <R> Answers<R> ask(Call<R> question, Collection<NodeId> nodes) throws InterruptedException {
        Map<NodeId, JoinHandle<R>> asked = new TreeMap<>();
        for (NodeId each : nodes) {
            asked.put(each, send(question, each));
        }
        Map<NodeId, R> answered = new HashMap<>();
        Map<NodeId, Failure> unanswered = new HashMap<>();
        for (Map.Entry<NodeId, JoinHandle<R>> each : asked.entrySet()) {
            switch (each.getValue().outcome()) {
                case Outcome.Success<R>(R answer) -> answered.put(each.getKey(), answer);
                case Outcome.Failed<R>(var _, var failure) -> unanswered.put(each.getKey(), failure);
            }
        }
        return new Answers<>(answered, unanswered);
    }
}
