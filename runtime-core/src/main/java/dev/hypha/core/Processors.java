package dev.hypha.core;

import dev.hypha.core.internal.scheduling.CallQueue;
import dev.hypha.core.internal.scheduling.FunctionProfile;
import dev.hypha.core.internal.scheduling.Needs;
import dev.hypha.core.internal.scheduling.Ticket;
import dev.hypha.core.internal.scheduling.Usage;
import dev.hypha.spi.internal.ErrorGuard;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// Watches how the calls of a node use its processors and its heap, and tells its [NodeQueue] and the [Carriers].
/// Thread-safe.
final class Processors implements ExecutionHost.LoadListener {
    private static final long EARLY_SAMPLE_MILLIS = 2;

    /// More calls than this compute only if they began before the node knew it. They get carriers in steps.
    private static final int CARRIERS_PER_PROCESSOR_MAX = 4;

    private final NodeBase node;
    private final Executions executions;
    private final int count;
    private final ComputingSearch search;
    private final StuckWatch stuck;
    private final FullHeap heap;
    final LimitReadings readings;

    // Guarded by the lock of the queue.
    private boolean isSampleScheduled;
    private boolean closed;
    private int carriers;
    private int computing;

    Processors(NodeBase node, Executions executions, Map<String, Long> resources) {
        this.node = node;
        this.executions = executions;
        int set = Needs.of(resources).processors();
        this.count = set > 0 ? set : Runtime.getRuntime().availableProcessors();
        this.readings = new LimitReadings(executions, count);
        this.search = new ComputingSearch(executions);
        this.stuck = new StuckWatch(node.id(), executions::tellStuck, count);
        this.heap = new FullHeap(node.id(), executions);
    }

    private NodeQueue queue() {
        return executions.queue();
    }

    /// Called under the lock of the queue.
    void afterChange(CallQueue<Execution> queue) {
        int now = closed ? 0 : queue.processors.computingOnCarriers();
        if (now != computing) {
            int needed = Math.min(
                    now, CARRIERS_PER_PROCESSOR_MAX * count + stuck.abandoned().size());
            Carriers.change(needed - carriers, now - computing);
            carriers = needed;
            computing = now;
        }
        if (!isSampleScheduled && queue.needsSampleSoon()) {
            var unusedTimer = node.timers().afterMillis(EARLY_SAMPLE_MILLIS, this::sampleEarly);
            isSampleScheduled = true;
        }
    }

    /// Keeps counting a call whose function has not stopped.
    @Override
    public void abandoned(Execution call) {
        queue().endTurn(call);
        queue().change((queue, now) ->
                watch(queue, call, now, now).map(Ticket::usage).ifPresent(Usage::abandon));
    }

    /// Lets the queue sample a call, if its function still runs.
    private static Optional<Ticket<Execution>> watch(CallQueue<Execution> queue, Execution call, long since, long now) {
        Optional<Ticket<Execution>> ticket = call.ticketWhileInFunction();
        ticket.ifPresent(it -> queue.processors.watch(
                it, now - TimeUnit.MILLISECONDS.toNanos(call.runMillis()), call.seenWaiting, since));
        return ticket;
    }

    /// Records that a call hands its work to another thread, which libraries do only for work that computes.
    ///
    /// @return ends that
    @Override
    public Runnable countDelegation(FunctionProfile function) {
        if (!function.computes()) {
            queue().change((_, _) -> function.expectComputing());
        }
        return search.countDelegation();
    }

    /// Lowers the number of calls that run at once, because one has found the heap full.
    @Override
    public void heapWasFull(Execution failed) {
        if (!failed.sawFullHeap) {
            ErrorGuard.untilMemory(failed.host.pools()::heapWasFull);
        }
        queue().change((queue, now) -> heap.halve(failed, queue.limits, now));
    }

    void close() {
        queue().change((_, _) -> closed = true);
    }

    // ---- samples, on the thread of the timers

    void tick() {
        ComputingSearch.Found found = search.next(computing());
        if (found.isEmpty() && queue().read(CallQueue::isIdle)) {
            stuck.look(List.of());
            return;
        }
        queue().change((queue, now) -> {
            found.teach(queue.processors);
            found.toWatch().forEach(each -> watch(queue, each, now - found.nanos(), now));
            queue.tick(Sampling::activity, !queue().holdsOthers(), now);
        });
        queue().effects.tick();
        readings.refresh(queue().read(queue -> queue.limits.mayGrow()));
        stuck.look(queue().read(queue -> queue.processors.abandoned()));
    }

    private void sampleEarly() {
        queue().change((queue, now) -> {
            isSampleScheduled = false;
            queue.processors.sample(Sampling::activity, now);
        });
    }

    // ---- reading

    int count() {
        return count;
    }

    /// The number of calls that compute for long enough to be noticed, without abandoned ones.
    int computing() {
        return queue().read(queue -> queue.processors.computing());
    }

    /// The abandoned calls that still compute.
    List<Execution> abandoned() {
        return stuck.abandoned();
    }

    @Override
    public void threw(Throwable thrown) {
        stuck.callThrew(thrown);
    }

    /// Whether abandoned calls hold all processors, or a class is unusable.
    boolean isStuck() {
        return stuck.isStuck();
    }
}
