package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.TaskId;
import dev.hypha.core.internal.callee.CallRefusedException;
import dev.hypha.core.internal.caller.ClosureCallers;
import dev.hypha.core.internal.frames.Callers;
import dev.hypha.security.Permission;
import dev.hypha.security.internal.rights.Action;
import dev.hypha.security.internal.rights.Gate;
import dev.hypha.security.internal.rights.Need;
import dev.hypha.spi.FunctionDescriptor;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reports to operators which calls run or wait on a node, and which calls it has spawned. Reports are snapshots: a
/// call may have continued meanwhile. They never contain arguments or results.
///
/// Reading the data of all calls takes time, so these methods are not for event loops.
public final class Inspection {
    private final NodeParts parts;

    Inspection(NodeParts parts) {
        this.parts = parts;
    }

    // ---- all tasks

    /// The calls that run or wait here, and those of this node that are being placed.
    ///
    /// @param query selects the calls
    /// @return the oldest of them
    public TaskPage tasks(TaskQuery query) {
        NamedTasks found = find(new TaskSearch(query, ""));
        return new TaskPage(found.tasks().stream().map(NamedTask::task).toList(), found.total());
    }

    /// The same calls with their names, which can also be searched for.
    ///
    /// @param search selects the calls
    /// @return the oldest of them
    public NamedTasks find(TaskSearch search) {
        PriorityQueue<Found> oldest = new PriorityQueue<>(
                Comparator.comparingLong(Found::ageMillis).thenComparingLong(found -> -found.sequence()));
        int total = 0;
        for (Execution each : parts.executions().all()) {
            if (search.matches(each)) {
                total++;
                add(
                        oldest,
                        new Found(each, null, each.ageMillis()),
                        search.query().limit());
            }
        }
        for (SpawnedCall<?> each : parts.dispatcher().pending().all()) {
            if (!each.isDone() && search.matchesPlacing(each, parts.base().functions())) {
                total++;
                add(
                        oldest,
                        new Found(null, each, PendingCalls.millisOf(each)),
                        search.query().limit());
            }
        }
        List<NamedTask> tasks = new ArrayList<>();
        while (!oldest.isEmpty()) {
            tasks.add(oldest.remove().named());
        }
        return new NamedTasks(tasks.reversed(), total);
    }

    /// Hands over all calls of the application that run, wait or are being placed here, however many there are.
    ///
    /// @param receiver is called on this thread, in no particular order
    public void forEachTask(Consumer<NamedTask> receiver) {
        TaskSearch all = new TaskSearch(TaskQuery.ALL, "");
        for (Execution each : parts.executions().all()) {
            if (all.matches(each)) {
                receiver.accept(new Found(each, null, 0).named());
            }
        }
        for (SpawnedCall<?> each : parts.dispatcher().pending().all()) {
            if (!each.isDone() && all.matchesPlacing(each, parts.base().functions())) {
                receiver.accept(new Found(null, each, 0).named());
            }
        }
    }

    private static void add(PriorityQueue<Found> oldest, Found found, int limit) {
        oldest.add(found);
        if (oldest.size() > limit) {
            oldest.remove(); // the youngest
        }
    }

    /// A selected call: exactly one of the first two components is set. Ids and texts are created only for the
    /// calls that are returned.
    private record Found(
            @Nullable Execution execution, @Nullable SpawnedCall<?> placing, long ageMillis) {
        /// Orders the calls that arrived within one tick of the clock.
        long sequence() {
            return execution != null
                    ? execution.id().sequence()
                    : Objects.requireNonNull(placing).sequence();
        }

        NamedTask named() {
            if (execution != null) {
                return new NamedTask(TaskInfo.of(execution), execution.name());
            }
            SpawnedCall<?> spawned = Objects.requireNonNull(placing);
            return new NamedTask(
                    TaskInfo.placing(spawned, spawned.node().id()),
                    spawned.call().name());
        }
    }

    /// The functions of this node, except those for operators' requests and those that a library does not list.
    ///
    /// @return the functions, in no particular order
    public List<FunctionInfo> functions() {
        Map<Long, FunctionLoad> loads = loads(FunctionDescriptor::id); // a name may have several signatures
        return parts.base().functions().all().stream()
                .filter(entry ->
                        parts.base().functions().isListed(entry.descriptor().name()))
                .map(entry -> FunctionInfo.of(
                        entry, loads.getOrDefault(entry.descriptor().id(), FunctionLoad.NONE)))
                .toList();
    }

    /// The current load of the node.
    ///
    /// @return its slots, process and functions
    public NodeLoad load() {
        return new NodeLoad(
                NodeLoad.slotsOf(parts.executions().queue()), NodeLoad.Machine.now(), loads(FunctionDescriptor::name));
    }

    private <K> Map<K, FunctionLoad> loads(Function<FunctionDescriptor<?, ?>, K> key) {
        Map<K, FunctionLoad> loads = new HashMap<>();
        for (Execution each : parts.executions().all()) {
            if (each.isListed()) {
                loads.merge(key.apply(each.function()), FunctionLoad.of(TaskInfo.stateOf(each)), FunctionLoad::plus);
            }
        }
        return loads;
    }

    /// The load of the node, with the ages of its tasks and a summary of the ended ones.
    ///
    /// @return its slots, process and functions
    public NodeActivity activity() {
        Map<String, FunctionActivity> functions = new HashMap<>();
        for (Execution each : parts.executions().all()) {
            functions.merge(each.function().name(), FunctionActivity.of(each), FunctionActivity::plus);
        }
        for (SpawnedCall<?> each : parts.dispatcher().pending().all()) {
            if (!each.isDone()) {
                functions.merge(
                        each.call().function().name(),
                        FunctionActivity.queuedFor(PendingCalls.millisOf(each)),
                        FunctionActivity::plus);
            }
        }
        parts.records()
                .history()
                .functions()
                .forEach((name, ended) -> functions.merge(name, FunctionActivity.of(ended), FunctionActivity::plus));
        functions.keySet().removeIf(name -> !parts.base().functions().isListed(name));
        return new NodeActivity(
                NodeLoad.slotsOf(parts.executions().queue()),
                NodeLoad.Machine.now(),
                parts.base().certificateExpiry(),
                parts.records().history().count(),
                functions);
    }

    /// The counters of the node since its start.
    ///
    /// @return its slots, process and functions
    public NodeTotals totals() {
        return new NodeTotals(
                NodeLoad.slotsOf(parts.executions().queue()),
                NodeTotals.Usage.now(),
                parts.records().history().attempts());
    }

    /// Which callers avoid this node, because calls fail here that succeed elsewhere.
    ///
    /// @return by function, then by caller
    public List<Avoidance> avoidances() {
        return Stream.concat(parts.executions().avoidances(), parts.routing().health().ofThisNode().stream())
                .sorted(Comparator.comparing(Avoidance::function).thenComparing(Avoidance::caller))
                .toList();
    }

    /// The open connections, both dialled and accepted.
    ///
    /// @return ordered by peer
    public List<ConnectionInfo> connections() {
        return new OpenConnections(parts).describe();
    }

    /// What the tasks here wait for.
    ///
    /// @return the functions with a task that waits for calls, by name
    public Map<String, FunctionWaits> waits() {
        Map<String, FunctionWaits> waits = new HashMap<>();
        parts.executions().all().stream()
                .filter(Execution::isStarted)
                .collect(Collectors.groupingBy(each -> each.function().name()))
                .forEach((name, started) -> FunctionWaits.of(started).ifPresent(it -> waits.put(name, it)));
        return waits;
    }

    // ---- processors

    /// How the calls here use the node's processors.
    ///
    /// @return the numbers of each function
    public ProcessorLoad processors() {
        return ProcessorLoad.of(parts.executions(), parts.unsent(), _ -> true);
    }

    /// The limits of functions for which calls wait here.
    ///
    /// @return ordered by function
    public List<FunctionLimit> limits() {
        return FunctionLimit.of(parts.executions().queue());
    }

    /// Whether abandoned calls hold all processors, or a full heap has left a class unusable. Unlike [#processors],
    /// this takes no time.
    ///
    /// @return true while the node is not ready for that reason
    public boolean isStuck() {
        return parts.executions().processors().isStuck();
    }

    /// Whether some tasks compute, wait by themselves, or wait for a processor.
    ///
    /// @param ids the tasks
    /// @return those that are here, and do one of these
    public Map<TaskId, ProcessorUse> processorUses(Collection<TaskId> ids) {
        Set<TaskId> wanted = Set.copyOf(ids);
        Map<TaskId, ProcessorUse> uses = new HashMap<>();
        for (Execution each : parts.executions().all()) {
            if (wanted.contains(each.id())) {
                ProcessorUse.of(each, parts.executions().queue()).ifPresent(use -> uses.put(each.id(), use));
            }
        }
        return uses;
    }

    /// Finds the tasks whose time is partly that of their own calls.
    ///
    /// @param ids the tasks
    /// @return those that wait here for calls which they have spawned, or have spawned some and ended
    public List<TaskId> parents(Collection<TaskId> ids) {
        Set<TaskId> wanted = Set.copyOf(ids);
        Stream<TaskId> waiting = parts.executions().all().stream()
                .filter(each -> each.isBlocked() && !each.family().children().isEmpty())
                .map(Execution::id);
        return Stream.concat(waiting, parts.records().history().parents())
                .filter(wanted::contains)
                .toList();
    }

    /// When calls ran here, and how many wait.
    ///
    /// @param query selects the calls
    /// @return those that run, and the ended ones that the node remembers
    public NodeTimeline timeline(TimelineQuery query) {
        return new TimelineSearch(
                        parts.executions(),
                        parts.unsent(),
                        parts.records().history(),
                        parts.base().clock(),
                        query)
                .find();
    }

    // ---- ended tasks

    /// Makes the node remember a bounded number of ended tasks from now on. All nodes of clusters do this.
    public void rememberEnded() {
        parts.records().keepHistory();
        parts.failures().keep();
    }

    /// The calls of this node that have failed for good.
    ///
    /// @return an object that reads the current state for each request
    public FailureInspection failures() {
        return new FailureInspection(parts);
    }

    /// The ended tasks that the node remembers.
    ///
    /// @param query selects the tasks
    /// @return the latest of them
    public EndedTasks ended(EndedQuery query) {
        return parts.records().history().find(query);
    }

    /// The ended attempts of a task, and its last log lines.
    ///
    /// @param id the task
    /// @return empty if the task is neither here nor remembered
    public Optional<TaskPast> past(TaskId id) {
        Optional<Execution> current = find(id); // first, so that a task that ends meanwhile is not missed
        TaskPast ended = parts.records().history().of(id);
        if (current.isEmpty() && ended.attempts().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(current.filter(
                        it -> ended.attempts().stream().noneMatch(each -> each.attempt() == it.attempt()))
                .map(TaskLog::of)
                .map(log -> ended.followedBy(TaskPast.of(log)))
                .orElse(ended));
    }

    // ---- subscribers

    /// Returns the next events of a subscription. The first request begins it; a minute without one ends it.
    ///
    /// @param subscription a random number of the subscriber
    /// @param filter selects the events; that of the first request counts
    /// @param feed that of the previous page, or 0
    /// @param from the number after the last event that has arrived
    /// @return the events
    public TaskEventPage taskEvents(long subscription, TaskEventFilter filter, long feed, long from) {
        return parts.records().feeds().page(subscription, filter, feed, from);
    }

    /// Ends a subscription.
    ///
    /// @param subscription its number
    /// @return whether the node had it
    public boolean endTaskEvents(long subscription) {
        return parts.records().feeds().end(subscription);
    }

    // ---- one task

    private Optional<Execution> find(TaskId id) {
        return parts.executions().all().stream()
                .filter(each -> each.id().equals(id))
                .findFirst();
    }

    /// Finds an unfinished call that this node has spawned, on whichever node it is.
    private Optional<SpawnedCall<?>> findSpawned(TaskId id) {
        return id.origin() != parts.base().hello().incarnation()
                ? Optional.empty()
                : spawned().filter(each -> each.sequence() == id.sequence()).findFirst();
    }

    private Stream<SpawnedCall<?>> spawned() {
        Stream<SpawnedCall<?>> here = parts.executions().all().stream()
                .filter(LocalExecution.class::isInstance)
                .map(each -> ((LocalExecution) each).spawned());
        return Stream.concat(
                        Stream.concat(here, parts.dispatcher().pending().all().stream()),
                        parts.peers().spawned())
                .filter(each -> !each.isDone());
    }

    /// The names that callers gave to tasks which are here, or were spawned here.
    ///
    /// @param ids the tasks
    /// @return the names of the tasks that are known here and have one
    public Map<TaskId, String> names(Collection<TaskId> ids) {
        Set<TaskId> wanted = Set.copyOf(ids);
        Map<TaskId, String> names = new HashMap<>();
        parts.executions()
                .all()
                .forEach(each -> each.name()
                        .filter(_ -> wanted.contains(each.id()))
                        .ifPresent(name -> names.put(each.id(), name)));
        spawned()
                .forEach(each -> each.call()
                        .name()
                        .filter(_ -> wanted.contains(each.id()))
                        .ifPresent(name -> names.put(each.id(), name)));
        return names;
    }

    /// Everything that this node knows about a task.
    ///
    /// @param id the task
    /// @return an empty report if the task is not known
    public TaskReport describe(TaskId id) {
        return new TaskReport(find(id).map(TaskDetails::of), findSpawned(id).map(SpawnDetails::of));
    }

    /// Counts the calls that a task has spawned.
    ///
    /// @param id the task
    /// @return empty if the task has spawned none here, or is neither here nor remembered
    public Optional<FanOut> fanOut(TaskId id) {
        return find(id).flatMap(execution -> Optional.ofNullable(execution.familyOrNull())
                        .flatMap(family -> family.children().fanOut(execution.attempt(), execution.hasEnded())))
                .or(() -> parts.records().history().fanOutOf(id));
    }

    /// Explains why a task waits, and why it was placed where it is.
    ///
    /// @param id the task
    /// @return an empty explanation if the task is not known
    public TaskReasons explain(TaskId id) {
        Optional<SpawnedCall<?>> spawned = findSpawned(id);
        Executions executions = parts.executions();
        Waiting waiting = new Waiting(executions.queue(), executions.processors());
        Optional<String> state = find(id).map(waiting::describe);
        return new TaskReasons(
                state.isPresent() ? state : spawned.flatMap(each -> each.known().waitsFor()),
                spawned.map(call -> parts.base().runtime().explain(call.call())));
    }

    /// The current stack of a task's thread.
    ///
    /// @param id the task
    /// @return empty if it does not run or wait here
    public Optional<TaskStack> stack(TaskId id) {
        return find(id).flatMap(Inspection::stack);
    }

    private static Optional<TaskStack> stack(Execution execution) {
        @Nullable Thread thread = execution.isStarted() ? execution.thread() : null;
        if (thread == null) {
            return Optional.of(new TaskStack(TaskInfo.of(execution), "", List.of()));
        }
        List<String> frames = Invocation.stackOf(execution, thread).stream()
                .map(StackTraceElement::toString)
                .toList();
        if (execution.hasEnded()) {
            return Optional.empty(); // the thread may run another call by now
        }
        String name = thread.isVirtual() ? "virtual thread #" + thread.threadId() : "thread " + thread.getName();
        return Optional.of(new TaskStack(TaskInfo.of(execution), name + ", " + thread.getState(), frames));
    }

    /// Asks a task to stop, whichever node has spawned it. If a call does this, all its callers must have the
    /// permission `cancel` for the task's function; otherwise that call ends as `Denied`.
    ///
    /// @param id the task
    /// @return false if the task is not known here; otherwise its caller is informed that it was cancelled
    public boolean cancel(TaskId id) {
        Optional<Execution> execution = find(id);
        if (execution.isPresent()) {
            checkMayCancel(
                    id, execution.get().function().name(), execution.get().callers());
            execution.get().cancel();
            return true;
        }
        Optional<SpawnedCall<?>> placing = parts.dispatcher().pending().all().stream()
                .filter(each -> each.id().equals(id) && !each.isDone())
                .findFirst()
                .map(each -> each);
        placing.ifPresent(each -> {
            checkMayCancel(id, each.call().function().name(), each.callers());
            each.cancel();
        });
        return placing.isPresent();
    }

    private void checkMayCancel(TaskId id, String function, Callers owner) {
        Gate gate = parts.base().guard().gate();
        Action action = Action.change("cancel", "the task " + id + " (" + function + ")")
                .of(gate.ownerOf(owner.identities()))
                .needs(Need.of(Permission.CANCEL, function));
        gate.admit(ClosureCallers.current().identities(), action).ifPresent(why -> {
            throw new CallRefusedException(new Failure.Denied(parts.base().id(), why));
        });
    }
}
