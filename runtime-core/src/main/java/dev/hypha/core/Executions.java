package dev.hypha.core;

import dev.hypha.CallOptions;
import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.core.internal.frames.Demands;
import dev.hypha.core.internal.frames.FactsFrame;
import dev.hypha.core.internal.frames.ReplayWindow;
import dev.hypha.core.internal.frames.UnitFrame;
import dev.hypha.spi.internal.ErrorGuard;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.transport.CloseReason;
import dev.hypha.transport.Hello;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// All calls that run or wait on a node, whichever node spawned them. Admits them through the [Gate], starts each on
/// its own thread, and keeps track of them until they have ended.
final class Executions {
    private static final Logger LOG = NodeLog.of(Executions.class);
    /// The maximum number of callers whose tasks are remembered. A restarted caller counts again.
    private static final int ORIGINS_MAX = 1_024;

    private final NodeId node;
    private final Gate gate;
    private final Processors processors;
    private final OperationThreads operations = new OperationThreads();
    private final CallMemory memory = CallMemory.ofThisJvm();
    private final Reservations reservations;
    private final LocalExecutions local;
    private final HeldCalls held;
    private final KeyedOutcomes keyedOutcomes =
            new KeyedOutcomes(Runtime.getRuntime().maxMemory() / 4);
    private final Offers offers = new Offers(this);
    private final AtomicInteger moved = new AtomicInteger();
    private final Set<CalleeSession> sessions = ConcurrentHashMap.newKeySet();
    private final Map<Origin, ReplayWindow> windows = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Origin, ReplayWindow> eldest) {
            return size() > ORIGINS_MAX;
        }
    };

    Executions(NodeParts parts, Map<String, Long> resources, NodeOptions options) {
        this.node = parts.id();
        this.processors = new Processors(parts, resources);
        this.gate = new Gate(options.concurrency(), options.queueLength(), this::start);
        this.reservations = new Reservations(resources, options.queueLength(), this::reserved);
        this.held = new HeldCalls(options.queueLength());
        this.local = new LocalExecutions(options.concurrency());
    }

    Gate gate() {
        return gate;
    }

    Processors processors() {
        return processors;
    }

    CallMemory memory() {
        return memory;
    }

    Reservations reservations() {
        return reservations;
    }

    KeyedOutcomes keys() {
        return keyedOutcomes;
    }

    Set<CalleeSession> sessions() {
        return sessions;
    }

    HeldCalls held() {
        return held;
    }

    /// Whether a new call would start immediately.
    boolean hasRoom(Map<String, Long> resources) {
        return gate.free() > 0 && (resources.isEmpty() || reservations.fits(resources));
    }

    // ---- admission

    /// Admits a call of another node, if there is room.
    ///
    /// @return RUN if the caller of this method must start the call, WAIT if it will be started later
    Gate.Entry admit(RemoteExecution execution) {
        Gate.Entry entry = held.isHolding() ? held.enter(execution) : Gate.Entry.RUN;
        if (entry != Gate.Entry.RUN) {
            return entry;
        }
        return isToRun(execution) ? enter(execution, execution.demands(), execution.priority()) : Gate.Entry.SETTLED;
    }

    private boolean isToRun(RemoteExecution execution) {
        return execution.idempotencyKey().isEmpty() || keyedOutcomes.isFirst(execution, execution.idempotencyKey());
    }

    /// Admits the calls that were held, and from now on all others.
    void acceptHeld() {
        held.end().forEach(this::admitAgain);
    }

    /// Admits a call that was held, or has lost its caller. It may not have registered its key yet.
    void admitAgain(RemoteExecution execution) {
        if (held.enter(execution) != Gate.Entry.WAIT && (execution.family().keyed() != null || isToRun(execution))) {
            admitAfterWaiting(execution);
        } else {
            checkWaiting(execution);
        }
    }

    /// Admits a call that has waited outside the queues: it was held, or followed another call with its key.
    void admitAfterWaiting(Execution execution) {
        switch (enter(execution, execution.demands(), execution.priority())) {
            case RUN -> start(execution);
            case WAIT -> checkWaiting(execution);
            case FULL -> execution.refuse(execution.node.full());
            case SETTLED -> {}
        }
    }

    /// Removes a call from the queue in which it waits.
    ///
    /// @return true if it was in one; the caller of this method must then end it
    boolean leaveQueues(Execution execution) {
        return gate.remove(execution)
                || (execution.has(Lifecycle.RESERVING) && reservations.remove(execution))
                || (execution.has(Lifecycle.AWAITS_PROCESSOR) && processors.remove(execution))
                || execution.take(Lifecycle.ORPHANED)
                || (execution.has(Lifecycle.HELD) && held.remove(execution));
    }

    /// Starts an operator's request immediately and without any limit, because it must also work on a full node.
    void admitOperation(Execution execution) {
        register(execution);
        operations.start(execution);
    }

    /// Requests the resources that the call requires, if any, and then a slot.
    private Gate.Entry enter(Execution execution, Demands demands, int priority) {
        if (demands.resources().isEmpty()) {
            return takeSlot(execution, priority);
        }
        @Nullable String missing = reservations.missing(demands);
        if (missing != null) {
            execution.refuse(new Failure.NotStarted("node " + node + " has not as much of the resource " + missing
                    + " as the " + demands.resources().get(missing) + " that are required"));
            return Gate.Entry.SETTLED;
        }
        Gate.Entry entry = reservations.enter(execution, demands, priority);
        return entry == Gate.Entry.RUN ? takeSlot(execution, priority) : entry;
    }

    private Gate.Entry takeSlot(Execution execution, int priority) {
        return execution.isUngated() ? Gate.Entry.RUN : gate.enter(execution, priority);
    }

    /// Requests a slot for a call that has waited for resources and now holds them.
    private void reserved(Execution execution) {
        if (execution.isUngated() || gate.enterQueued(execution, execution.priority()) == Gate.Entry.RUN) {
            start(execution);
        } else {
            checkWaiting(execution);
        }
    }

    /// Ends a call that has just entered a queue, if a request to stop, a drain or a fence has missed it while it was
    /// in none. Another thread does that, because its resources go to the next call, and so on.
    static void checkWaiting(Execution execution) {
        if (execution.isStopping()) {
            Thread.startVirtualThread(execution::withdraw);
            return;
        }
        @Nullable Failure refusal = execution.refusalToStart();
        if (refusal != null) {
            Thread.startVirtualThread(() -> execution.giveBack(refusal));
        }
    }

    void admit(LocalExecution execution, CallOptions options) {
        if (options.idempotencyKey().isPresent()
                && !keyedOutcomes.isFirst(execution, options.idempotencyKey().get())) {
            return;
        }
        Demands demands = Demands.of(options.placement());
        while (true) {
            switch (enter(execution, demands, execution.priority())) {
                case RUN -> {
                    startThread(execution);
                    return;
                }
                case WAIT -> {
                    execution.node.evictions().admitted(execution);
                    return;
                }
                case FULL -> {
                    if (!demands.resources().isEmpty()) {
                        execution.refuse(execution.node.full());
                        return;
                    }
                    awaitRoom();
                }
                case SETTLED -> {
                    return;
                }
            }
        }
    }

    /// Waits for room in the queue. This slows down a program that spawns calls faster than the node runs them.
    /// An interrupt does not end the wait, but is kept for later code.
    private void awaitRoom() {
        @Nullable Execution running = Execution.currentOrNull();
        if (running != null) {
            running.blocked();
        }
        boolean interrupted = false;
        while (true) {
            try {
                gate.awaitRoom();
                break;
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (running != null) {
            running.unblocked();
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /// Lends out the slot of a call whose function waits for another call. If several threads of the call wait,
    /// the first one lends the slot.
    void lendSlot(Execution execution) {
        Family members = execution.family();
        int before;
        synchronized (members) {
            if (!members.beginsToWait()) {
                return;
            }
            before = execution.setBits(Lifecycle.BLOCKED);
        }
        if ((before & (Lifecycle.UNGATED | Lifecycle.RELEASED)) == 0) {
            gate.leave();
        }
    }

    /// Takes the slot of a call back when the last of its threads has stopped waiting, even if this exceeds
    /// the limit.
    void takeSlotBack(Execution execution) {
        Family members = execution.family();
        synchronized (members) {
            if (!members.endsToWait()) {
                return;
            }
            int before = execution.clearBits(Lifecycle.BLOCKED);
            if ((before & (Lifecycle.UNGATED | Lifecycle.RELEASED)) == 0) {
                gate.reenter();
            }
        }
    }

    /// Records that a call waits for a processor instead of running.
    ///
    /// @return whether it must give its slot back
    boolean setAside(Execution execution) {
        if (execution instanceof LocalExecution here) {
            local.remove(here);
        }
        return gate.setAside(execution);
    }

    /// Starts a call that was set aside, and now holds a processor.
    void resume(Execution execution) {
        // Made first: if there is no memory after the slot is taken, only the rest may be repeated.
        Runnable start = () -> startThread(execution);
        Runnable check = () -> checkWaiting(execution);
        ErrorGuard.untilMemory(gate.resume(execution) == Gate.Entry.RUN ? start : check);
    }

    /// Lets a call that holds a processor, but gets no slot, wait like a new one. It can then move to another node.
    void requeue(Execution execution) {
        if (gate.remove(execution)) {
            processors.leave(execution);
            ErrorGuard.untilMemory(execution::reportWaitForSlot); // first, so that its STARTED cannot overtake this
            gate.requeue(execution);
            checkWaiting(execution);
        }
    }

    /// Starts a call that has waited and now holds a slot.
    private void start(Execution execution) {
        if (execution instanceof RemoteExecution remote && remote.ticket == null) { // else its caller has consented
            try {
                remote.askToProceed();
            } catch (OutOfMemoryError e) {
                ErrorGuard.untilMemory(remote::askToProceed); // else it would keep its slot for ever
            }
        } else {
            startThread(execution);
        }
    }

    void startThread(Execution execution) {
        register(execution);
        execution.start();
    }

    private void register(Execution execution) {
        if (execution instanceof LocalExecution here) {
            local.add(here);
            here.node.evictions().admitted(here);
        }
    }

    // ---- tables of callers and calls

    /// Adds the session of a node that may send calls from now on.
    void add(CalleeSession session) {
        long incarnation = session.connection().peer().hello().incarnation();
        for (CalleeSession each : sessions) {
            if (each.isClosed() && each.connection().peer().hello().incarnation() == incarnation) {
                each.orphans().callerBack();
            }
        }
        sessions.add(session);
        if (processors.isStuck()) {
            session.tellStuck();
        }
    }

    /// Removes a closed session that has no calls any more.
    void over(CalleeSession session) {
        sessions.remove(session);
        processors.forget(session);
    }

    /// Removes a call of this node that has ended.
    void ended(LocalExecution execution) {
        local.remove(execution);
    }

    /// All calls that run or wait.
    List<Execution> all() {
        List<Execution> all = new ArrayList<>(local.all());
        Stream.of(gate.waiting(), processors.waitingCalls(), reservations.waiting(Integer.MAX_VALUE))
                .flatMap(List::stream)
                .filter(LocalExecution.class::isInstance)
                .forEach(all::add);
        for (CalleeSession session : sessions) {
            all.addAll(session.executions());
        }
        return all;
    }

    /// Visits all calls that run, and some that wait, without making a list.
    void forEachAdmitted(Consumer<Execution> visitor) {
        local.forEach(visitor);
        sessions.forEach(each -> each.forEach(visitor));
    }

    /// Whether no call runs or waits, apart from the given one. While a call moves from the queue to its thread,
    /// it is in no table, but the gate counts it.
    boolean isIdle(@Nullable Execution but) {
        if (gate.aside() != 0 || gate.queued() != 0 || gate.running() > (but == null || but.isUngated() ? 0 : 1)) {
            return false;
        }
        return but == null ? all().isEmpty() : all().stream().allMatch(but::equals);
    }

    /// One start of a caller. A node chooses its incarnation itself, but its name is authenticated, so a node
    /// cannot use up the task numbers of another one.
    private record Origin(NodeId node, long incarnation) {}

    /// The record of the tasks that were accepted from a caller.
    ReplayWindow replayWindow(Hello caller) {
        synchronized (windows) {
            return windows.computeIfAbsent(new Origin(caller.node(), caller.incarnation()), _ -> new ReplayWindow());
        }
    }

    // ---- reports to callers

    /// Reports to callers which of their calls have started, their progress, and free slots.
    void tellNews() {
        try {
            for (CalleeSession session : sessions) {
                session.tellNews();
            }
            offers.tell(sessions);
        } catch (RuntimeException e) {
            LOG.warn("node {} could not send news to its callers", node, e);
        }
    }

    void tellStuck() {
        sessions.forEach(CalleeSession::tellStuck);
    }

    /// Asks all callers to send no more calls.
    void goAway() {
        for (CalleeSession session : sessions) {
            session.goAway();
        }
    }

    /// Announces to all callers that the drain cancels their calls.
    void cutOff() {
        sessions.forEach(CalleeSession::cutOff);
    }

    /// Reports to all callers whose calls have ended that they have. The node must be draining.
    void settled() {
        for (CalleeSession session : sessions) {
            session.settled();
        }
    }

    /// Gives back calls that wait here for a slot, for resources, or for PROCEED.
    ///
    /// @return the number of these calls
    int giveBack(Predicate<Execution> which, Failure why) {
        int given = 0;
        for (Execution each : all()) {
            if (!each.isStarted() && which.test(each) && each.giveBack(why)) {
                given++;
            }
        }
        return given;
    }

    /// Cancels the calls that dead processes have spawned here, except detached ones.
    void callersDead(Predicate<Hello> dead, CloseReason reason) {
        for (CalleeSession session : sessions) {
            if (dead.test(session.connection().peer().hello())) {
                session.giveUp(reason);
            }
        }
    }

    /// Runs the waiting detached calls of a node that has certainly ended.
    void callerKilled(NodeId caller) {
        for (CalleeSession session : sessions) {
            if (session.connection().peer().hello().node().equals(caller)) {
                session.orphans().callerDead(true);
            }
        }
    }

    /// Sends the new labels and taints of this node to all callers.
    void tell(FactsFrame facts) {
        for (CalleeSession session : sessions) {
            session.tell(facts);
        }
    }

    void tell(UnitFrame change) {
        sessions.forEach(session -> session.tell(change));
    }

    /// What callers have reported about avoiding this node.
    Stream<Avoidance> avoidances() {
        return sessions.stream().flatMap(CalleeSession::avoidances);
    }

    /// Counts a running call that was handed to another node.
    void moved() {
        moved.incrementAndGet();
    }

    /// The number of running calls that were handed to other nodes so far.
    int movedSoFar() {
        return moved.get();
    }
}
