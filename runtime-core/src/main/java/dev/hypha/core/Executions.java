package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.core.internal.callee.CallMemory;
import dev.hypha.core.internal.frames.FactsFrame;
import dev.hypha.core.internal.frames.ReplayWindow;
import dev.hypha.core.internal.frames.UnitFrame;
import dev.hypha.core.internal.scheduling.CallQueue;
import dev.hypha.spi.internal.NodeLog;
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

/// All calls that run or wait on a node, whichever node spawned them: their queue, their tables, and the sessions of
/// their callers.
final class Executions {
    private static final Logger LOG = NodeLog.of(Executions.class);
    /// The maximum number of callers whose tasks are remembered. A restarted caller counts again.
    private static final int ORIGINS_MAX = 1_024;

    private final NodeId node;
    private final Listener listener;
    private final ExecutionHost host;
    private final Evictions evictions;
    private final Admission admission;
    private final NodeQueue queue;
    private final Processors processors;
    private final CallMemory memory = CallMemory.ofThisJvm();
    private final LocalExecutions local;
    private final KeyedOutcomes keyedOutcomes =
            new KeyedOutcomes(Runtime.getRuntime().maxMemory() / 4);
    private final AtomicInteger moved = new AtomicInteger();
    private final Set<CalleeSession> sessions = ConcurrentHashMap.newKeySet();
    private final Map<Origin, ReplayWindow> windows = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Origin, ReplayWindow> eldest) {
            return size() > ORIGINS_MAX;
        }
    };

    /// Learns what other callers learn from frames: the side of this node that places calls.
    interface Listener {
        /// The node is stuck, or has recovered.
        void stuckChanged();

        /// A processor is idle, so a call that waits elsewhere may come here.
        void processorIdle();
    }

    Executions(
            NodeBase base,
            Map<String, Long> resources,
            ExecutionHost.Recorder recorder,
            Channels channels,
            Listener listener) {
        NodeOptions options = base.options();
        this.listener = listener;
        this.node = base.id();
        this.processors = new Processors(base, this, resources);
        this.local = new LocalExecutions(options.concurrency());
        this.queue = new NodeQueue(
                base.hello().incarnation(),
                new CallQueue.Capacity(
                        options.concurrency(),
                        options.queueLength(),
                        processors.count(),
                        NodeAmounts.addedTo(resources)),
                new QueueEffects(this, listener),
                processors.readings,
                processors::afterChange);
        if (options.concurrency() < NodeOptions.DEFAULT.concurrency()) {
            queue.change((calls, _) -> calls.limits.noteOwnConcurrency());
        }
        this.evictions = new Evictions(node, this::all);
        this.admission = new Admission(queue, keyedOutcomes, local, evictions);
        this.host = new ExecutionHost(
                base,
                admission,
                queue,
                processors,
                recorder,
                keyedOutcomes,
                new Programs(),
                new FunctionPools(),
                new FutureWaits(queue::waiting),
                channels);
    }

    ExecutionHost host() {
        return host;
    }

    Evictions evictions() {
        return evictions;
    }

    NodeQueue queue() {
        return queue;
    }

    Processors processors() {
        return processors;
    }

    CallMemory memory() {
        return memory;
    }

    KeyedOutcomes keys() {
        return keyedOutcomes;
    }

    Set<CalleeSession> sessions() {
        return sessions;
    }

    Admission admission() {
        return admission;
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

    /// Ends the copy of a task that waits under another connection of its caller, which has sent the task again.
    ///
    /// @return whether there is one, and it will never start
    boolean replaceWaiting(CalleeSession current, long sequence) {
        Origin origin = Origin.of(current.connection().peer().hello());
        return sessions.stream()
                .filter(each -> Origin.of(each.connection().peer().hello()).equals(origin))
                .anyMatch(each ->
                        each.replaceTakenBack(sequence) || (!each.equals(current) && each.replaceWaiting(sequence)));
    }

    /// Removes a closed session that has no calls any more.
    void over(CalleeSession session) {
        sessions.remove(session);
        queue.change((calls, _) -> calls.forget(session.consent.caller));
    }

    /// Removes a call of this node that has ended.
    void ended(Execution execution) {
        local.remove(execution);
    }

    /// All calls that run or wait.
    List<Execution> all() {
        List<Execution> all = new ArrayList<>(local.all());
        Stream.of(queue.read(CallQueue::waitingCalls), keyedOutcomes.waiting())
                .flatMap(List::stream)
                .filter(Execution::isLocal)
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
    /// it is in no table, but it has a slot.
    boolean isIdle(@Nullable Execution but) {
        if (queue.waiting() != 0 || queue.slots().taken() > (but == null || but.ungated ? 0 : 1)) {
            return false;
        }
        return but == null ? all().isEmpty() : all().stream().allMatch(but::equals);
    }

    /// One start of a caller. A node chooses its incarnation itself, but its name is authenticated, so a node
    /// cannot use up the task numbers of another one.
    private record Origin(NodeId node, long incarnation) {
        static Origin of(Hello caller) {
            return new Origin(caller.node(), caller.incarnation());
        }
    }

    /// The record of the tasks that were accepted from a caller.
    ReplayWindow replayWindow(Hello caller) {
        synchronized (windows) {
            return windows.computeIfAbsent(Origin.of(caller), _ -> new ReplayWindow());
        }
    }

    // ---- reports to callers

    /// Reports to callers which of their calls have started, and their progress.
    void tellNews() {
        try {
            for (CalleeSession session : sessions) {
                session.tellNews();
            }

        } catch (RuntimeException e) {
            LOG.warn("node {} could not send news to its callers", node, e);
        }
    }

    void tellStuck() {
        listener.stuckChanged();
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

    /// Gives back calls that wait here.
    ///
    /// @return the number of these calls
    int giveBack(Predicate<Execution> which, Failure why) {
        int given = 0;
        for (Execution each : all()) {
            if (!each.isStarted() && which.test(each) && admission.giveBack(each, why)) {
                given++;
            }
        }
        return given;
    }

    /// Passes a verdict on some processes to their sessions.
    void callersDead(Predicate<Hello> dead, Consumer<CalleeSession> verdict) {
        for (CalleeSession session : sessions) {
            if (dead.test(session.connection().peer().hello())) {
                verdict.accept(session);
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

    /// What each caller has reported of its [UnsentCalls].
    Stream<Map<Long, Long>> unsent() {
        return sessions.stream().map(CalleeSession::unsent);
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
