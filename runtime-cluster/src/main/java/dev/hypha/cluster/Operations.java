package dev.hypha.cluster;

import dev.hypha.ClusterNode;
import dev.hypha.DrainReport;
import dev.hypha.NodeFacts;
import dev.hypha.NodeId;
import dev.hypha.TaskContext;
import dev.hypha.TaskId;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.core.Avoidance;
import dev.hypha.core.ConnectionInfo;
import dev.hypha.core.EndedQuery;
import dev.hypha.core.EndedTask;
import dev.hypha.core.EndedTasks;
import dev.hypha.core.FailedCalls;
import dev.hypha.core.FanOut;
import dev.hypha.core.FunctionActivity;
import dev.hypha.core.FunctionInfo;
import dev.hypha.core.FunctionLimit;
import dev.hypha.core.FunctionWaits;
import dev.hypha.core.NamedTasks;
import dev.hypha.core.NodeActivity;
import dev.hypha.core.NodeLoad;
import dev.hypha.core.NodeTimeline;
import dev.hypha.core.NodeTotals;
import dev.hypha.core.ProcessorLoad;
import dev.hypha.core.ProcessorUse;
import dev.hypha.core.TaskEventFilter;
import dev.hypha.core.TaskEventPage;
import dev.hypha.core.TaskPage;
import dev.hypha.core.TaskPast;
import dev.hypha.core.TaskQuery;
import dev.hypha.core.TaskReasons;
import dev.hypha.core.TaskReport;
import dev.hypha.core.TaskSearch;
import dev.hypha.core.TaskStack;
import dev.hypha.core.TimelineQuery;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.core.internal.bridge.ProgramFiles;
import dev.hypha.security.Identity;
import dev.hypha.security.internal.rights.Action;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The functions with which operators inspect and control a node from any other node. They are ordinary functions,
/// under the same authorization. Every worker binds them.
final class Operations {
    private final CompletableFuture<ApplicationVersion> application;
    private volatile @Nullable ClusterRuntime runtime;

    Operations(CompletableFuture<ApplicationVersion> application) {
        this.application = application;
    }

    void operateOn(ClusterRuntime operated) {
        runtime = operated;
    }

    /// Drains the node, which then leaves the cluster.
    ///
    /// @param within the time after which the remaining calls are cancelled
    /// @return how its calls ended
    @DistributedFunction(name = "dev.hypha.cluster.drain")
    DrainReport drain(Duration within) {
        record("drain", thisNode());
        return started().drainFromInside(within);
    }

    /// Changes the node's labels and taints.
    ///
    /// @param change the change
    /// @return its labels and taints after the change
    @DistributedFunction(name = "dev.hypha.cluster.change", idempotent = true)
    NodeFacts change(NodeChange change) {
        record("change", thisNode() + " by " + describe(change));
        return started().change(change);
    }

    /// Declares another node dead in this node's view, and returns whether it was present.
    @DistributedFunction(name = "dev.hypha.cluster.declare-gone", idempotent = true)
    boolean declareGone(NodeId other) {
        record("declare gone", "the node " + other);
        return started().declareGone(other);
    }

    /// See [dev.hypha.core.Inspection#taskEvents].
    @DistributedFunction(name = "dev.hypha.cluster.task-events", idempotent = true)
    TaskEventPage taskEvents(long subscription, TaskEventFilter filter, long feed, long from) {
        return started().inspection().taskEvents(subscription, filter, feed, from);
    }

    /// Ends a subscription to the events of tasks.
    @DistributedFunction(name = "dev.hypha.cluster.end-task-events", idempotent = true)
    boolean endTaskEvents(long subscription) {
        return started().inspection().endTaskEvents(subscription);
    }

    /// Returns the node's view of the cluster.
    ///
    /// @return all nodes of its view
    @DistributedFunction(name = "dev.hypha.cluster.nodes", idempotent = true)
    List<ClusterNode> nodes() {
        return started().view().nodes().stream().toList();
    }

    /// Which callers avoid the node.
    @DistributedFunction(name = "dev.hypha.cluster.avoidances", idempotent = true)
    List<Avoidance> avoidances() {
        return started().inspection().avoidances();
    }

    /// Returns which code of the application the node runs.
    ///
    /// @return its version and checksum
    @DistributedFunction(name = "dev.hypha.cluster.application", idempotent = true)
    ApplicationVersion application() {
        return application.join();
    }

    /// Returns which release of Hypha the node runs.
    @DistributedFunction(name = "dev.hypha.cluster.release", idempotent = true)
    HyphaRelease release() {
        return HyphaRelease.current();
    }

    /// Returns the hash that `remember` records for a program; empty if the node lacks it.
    @DistributedFunction(name = "dev.hypha.cluster.program-hash", idempotent = true)
    Optional<Long> programHash(String name) {
        return ProgramFiles.hashOf(name).stream().boxed().findAny();
    }

    /// Returns the tasks of the node.
    ///
    /// @param query selects the tasks
    /// @return the oldest ones
    @DistributedFunction(name = "dev.hypha.cluster.tasks", idempotent = true)
    TaskPage tasks(TaskQuery query) {
        return started().inspection().tasks(query);
    }

    /// Returns the tasks of the node with the names of their calls.
    ///
    /// @param search selects the tasks
    /// @return the oldest ones
    @DistributedFunction(name = "dev.hypha.cluster.find", idempotent = true)
    NamedTasks find(TaskSearch search) {
        return started().inspection().find(search);
    }

    /// Returns the names that callers gave to some tasks.
    ///
    /// @param ids the tasks
    /// @return the names that the node knows
    @DistributedFunction(name = "dev.hypha.cluster.names", idempotent = true)
    Map<TaskId, String> names(List<TaskId> ids) {
        return started().inspection().names(ids);
    }

    /// Returns the details of a task.
    ///
    /// @param id the task
    /// @return empty if the node does not know the task
    @DistributedFunction(name = "dev.hypha.cluster.describe", idempotent = true)
    TaskReport describe(TaskId id) {
        return started().inspection().describe(id);
    }

    /// Counts the calls that a task has spawned.
    ///
    /// @param id the task
    /// @return empty if it has spawned none here
    @DistributedFunction(name = "dev.hypha.cluster.fan-out", idempotent = true)
    Optional<FanOut> fanOut(TaskId id) {
        return started().inspection().fanOut(id);
    }

    /// Returns what the node's tasks wait for.
    ///
    /// @return the functions with a task that waits for calls, by name
    @DistributedFunction(name = "dev.hypha.cluster.waits", idempotent = true)
    Map<String, FunctionWaits> waits() {
        return started().inspection().waits();
    }

    /// Explains why a task runs or waits, and why it is on its node.
    ///
    /// @param id the task
    /// @return empty if the node does not know the task
    @DistributedFunction(name = "dev.hypha.cluster.explain", idempotent = true)
    TaskReasons explain(TaskId id) {
        return started().inspection().explain(id);
    }

    /// Returns the stack of a task's thread.
    ///
    /// @param id the task
    /// @return empty if it does not run or wait here
    @DistributedFunction(name = "dev.hypha.cluster.stack", idempotent = true)
    Optional<TaskStack> stack(TaskId id) {
        return started().inspection().stack(id);
    }

    /// Asks a task to stop.
    ///
    /// @param id the task
    /// @return false if it is not known here
    @DistributedFunction(name = "dev.hypha.cluster.cancel", idempotent = true)
    boolean cancel(TaskId id) {
        return started().inspection().cancel(id);
    }

    /// Returns the node's functions.
    ///
    /// @return the functions of applications, in no particular order
    @DistributedFunction(name = "dev.hypha.cluster.functions", idempotent = true)
    List<FunctionInfo> functions() {
        return started().inspection().functions();
    }

    /// Returns the current load of the node.
    ///
    /// @return its slots, process and functions
    @DistributedFunction(name = "dev.hypha.cluster.load", idempotent = true)
    NodeLoad load() {
        return started().inspection().load();
    }

    /// Returns the load of the node, with the ages of its tasks and a summary of the ended ones.
    ///
    /// @return its slots, process and functions
    @DistributedFunction(name = "dev.hypha.cluster.activity", idempotent = true)
    NodeActivity activity() {
        return started().inspection().activity();
    }

    /// Returns the counters of the node since its start.
    ///
    /// @return its slots, process and functions
    @DistributedFunction(name = "dev.hypha.cluster.totals", idempotent = true)
    NodeTotals totals() {
        return started().inspection().totals();
    }

    /// Returns how the node's calls use its processors.
    @DistributedFunction(name = "dev.hypha.cluster.processors", idempotent = true)
    ProcessorLoad processors() {
        return started().inspection().processors();
    }

    /// Returns the limits of functions for which calls wait on the node.
    @DistributedFunction(name = "dev.hypha.cluster.limits", idempotent = true)
    List<FunctionLimit> limits() {
        return started().inspection().limits();
    }

    /// Returns the open connections of the node.
    @DistributedFunction(name = "dev.hypha.cluster.connections", idempotent = true)
    List<ConnectionInfo> connections() {
        return started().inspection().connections();
    }

    /// Returns whether some tasks compute, wait by themselves, or wait for a processor.
    @DistributedFunction(name = "dev.hypha.cluster.processor-uses", idempotent = true)
    Map<TaskId, ProcessorUse> processorUses(List<TaskId> ids) {
        return started().inspection().processorUses(ids);
    }

    /// Returns those of some tasks that wait for their calls, or have made some and ended.
    @DistributedFunction(name = "dev.hypha.cluster.parents", idempotent = true)
    List<TaskId> parents(List<TaskId> ids) {
        return started().inspection().parents(ids);
    }

    /// Returns when calls ran on the node.
    @DistributedFunction(name = "dev.hypha.cluster.timeline", idempotent = true)
    NodeTimeline timeline(TimelineQuery query) {
        return started().inspection().timeline(query);
    }

    /// Returns ended tasks that the node remembers.
    ///
    /// @param query selects the tasks
    /// @return the latest ones
    @DistributedFunction(name = "dev.hypha.cluster.ended", idempotent = true)
    EndedTasks ended(EndedQuery query) {
        return started().inspection().ended(query);
    }

    /// Returns the ended attempts of a task, and its last log lines.
    ///
    /// @param id the task
    /// @return empty if the node does not know the task
    @DistributedFunction(name = "dev.hypha.cluster.past", idempotent = true)
    Optional<TaskPast> past(TaskId id) {
        return started().inspection().past(id);
    }

    /// Returns calls that the node has spawned, and that have failed for good.
    @DistributedFunction(name = "dev.hypha.cluster.failed-calls", idempotent = true)
    FailedCalls failedCalls(EndedQuery query) {
        return started().inspection().failures().calls(query);
    }

    /// Returns one of those calls.
    @DistributedFunction(name = "dev.hypha.cluster.failed-call", idempotent = true)
    Optional<EndedTask> failedCall(TaskId id) {
        return started().inspection().failures().call(id);
    }

    /// Counts those of them that were lost or could not start.
    @DistributedFunction(name = "dev.hypha.cluster.unseen-failures", idempotent = true)
    Map<String, FunctionActivity.Ended> unseenFailures() {
        return started().inspection().failures().unseen();
    }

    /// Returns the numbers of the latest attempts of some tasks on the node.
    @DistributedFunction(name = "dev.hypha.cluster.latest-attempts", idempotent = true)
    Map<TaskId, Integer> latestAttempts(List<TaskId> ids) {
        return started().inspection().failures().latestAttempts(ids);
    }

    /// Drains the node and closes it, because another process has its name.
    void leaveSuperseded() {
        ClusterRuntime operated = runtime;
        if (operated != null) {
            Thread.startVirtualThread(operated::close);
        }
    }

    /// The call has been admitted with the permission that its function is declared with, so it needs no other.
    private void record(String verb, String object) {
        List<Identity> callers = TaskContext.current().callerIdentities().stream()
                .map(Identity::new)
                .toList();
        var _ = NodeBridge.of(started()).gate().admit(callers, Action.change(verb, object));
    }

    private String thisNode() {
        return "the node " + started().self().id();
    }

    /// In the words of `hypha node label` and `taint`.
    private static String describe(NodeChange change) {
        return Stream.of(
                        change.labels().entrySet().stream().map(each -> "label " + each),
                        change.labelsDropped().stream().map(each -> "label " + each + "-"),
                        change.taints().stream().map(each -> "taint " + each),
                        change.taintsDropped().stream().map(each -> "taint " + each + "-"))
                .flatMap(Function.identity())
                .sorted()
                .collect(Collectors.joining(", "));
    }

    private ClusterRuntime started() {
        ClusterRuntime operated = runtime;
        if (operated == null) {
            throw new IllegalStateException("the node is still starting; try again");
        }
        return operated;
    }
}
