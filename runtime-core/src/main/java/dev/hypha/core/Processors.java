package dev.hypha.core;

import dev.hypha.core.internal.callee.CallRefusedException;
import dev.hypha.core.internal.callee.CalleeState;
import dev.hypha.core.internal.callee.CalleeState.Wait;
import dev.hypha.core.internal.callee.Gate;
import dev.hypha.core.internal.scheduling.ConcurrencyLimit;
import dev.hypha.core.internal.scheduling.FunctionProfile;
import dev.hypha.core.internal.scheduling.ProcessorQueue;
import dev.hypha.core.internal.scheduling.Ticket;
import dev.hypha.spi.NeedResources;
import dev.hypha.spi.internal.ErrorGuard;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// The processors of a node: connects its calls, its clock and its [Carriers] to a [ProcessorQueue]. Thread-safe.
///
/// A call asks here on its own thread, just before its function would begin. So the calls that were already scheduled
/// when their function was found to compute are queued too. The thread then ends, and the call lends out its slot.
final class Processors {
    private static final long EARLY_SAMPLE_MILLIS = 2;

    /// More calls than this compute only if they began before the node knew it. They get carriers in steps.
    private static final int CARRIERS_PER_PROCESSOR_MAX = 4;

    private final NodeParts node;
    private final int count;
    private final ProcessorEffects effects;
    private final ProcessorQueue<Execution> queue;
    private final ComputingSearch search;
    private final StuckWatch stuck;
    private final FullHeap heap;
    private final LimitReadings readings;
    private volatile boolean slowStart = true;

    private boolean isSampleScheduled;
    private boolean closed;
    private int carriers;
    private int computing;

    Processors(NodeParts node, Map<String, Long> resources) {
        this.node = node;
        int set = declaredIn(resources);
        this.count = set > 0 ? set : Runtime.getRuntime().availableProcessors();
        this.readings = new LimitReadings(node, count);
        this.effects = new ProcessorEffects(node);
        this.queue = new ProcessorQueue<>(count, effects, readings);
        this.search = new ComputingSearch(node);
        this.stuck = new StuckWatch(node, count);
        this.heap = new FullHeap(node);
    }

    /// The number of processors among some resources, or 0.
    static int declaredIn(Map<String, Long> resources) {
        return resources.isEmpty()
                ? 0
                : (int) Math.min(resources.getOrDefault(NeedResources.PROCESSORS, 0L), Short.MAX_VALUE);
    }

    /// Changes the queue, and performs what follows from it.
    ///
    /// @param step receives the time; it is repeated if there was no memory
    private void change(LongConsumer step) {
        synchronized (this) { // also while it waits for memory, so that no other thread sees half a step
            ErrorGuard.untilMemory(() -> {
                long now = System.nanoTime();
                step.accept(now);
                queue.advance(now);
                reportToCarriers();
                if (!isSampleScheduled && queue.needsSampleSoon()) {
                    var unusedTimer = node.timers().afterMillis(EARLY_SAMPLE_MILLIS, this::sampleEarly);
                    isSampleScheduled = true;
                }
            });
        }
        effects.perform();
    }

    private void reportToCarriers() {
        int now = closed ? 0 : queue.computingOnCarriers();
        if (now != computing) {
            int needed = Math.min(
                    now, CARRIERS_PER_PROCESSOR_MAX * count + stuck.abandoned().size());
            Carriers.change(needed - carriers, now - computing);
            carriers = needed;
            computing = now;
        }
    }

    // ---- the events of a call

    /// Decides whether the function of a call begins on this thread, which holds its slot.
    ///
    /// @return false if the call waits, and is started again later
    /// @throws CallRefusedException if it does not want to wait
    boolean admits(Execution call) {
        if (call.ungated || call.isStopping()) {
            return true;
        }
        FunctionProfile function = call.profile();
        if (call.ticket != null) {
            takeTurn(call, function);
            return true;
        }
        if (!function.computes()
                && call.declaredProcessors() == 0
                && (needsNoTurn(call, function.limit()) || tryTurn(call, function))) {
            function.countCall();
            return true;
        }
        Request request = new Request(call, newTicket(call, function));
        change(request);
        if (request.lendsSlot) {
            node.executions().gate().leave();
        }
        if (request.entry == Gate.Entry.FULL) {
            throw new CallRefusedException(node.full());
        }
        if (request.entry == Gate.Entry.WAIT) {
            node.executions().admission().checkWaiting(call);
        }
        if (request.entry == Gate.Entry.RUN) {
            takeTurn(call, function);
        }
        return request.entry == Gate.Entry.RUN;
    }

    private boolean needsNoTurn(Execution call, ConcurrencyLimit limit) {
        return !limit.applies() || (passLimit(call.demands().resources()) && !limit.hadFullHeap());
    }

    private static boolean tryTurn(Execution call, FunctionProfile function) {
        call.turn = function.tryTurn(call.deadlineNanos(), System.nanoTime());
        return call.turn != null;
    }

    private Ticket<Execution> newTicket(Execution call, FunctionProfile function) {
        Ticket<Execution> ticket = new Ticket<>(call, function, call.terms());
        if (passLimit(call.demands().resources())) {
            ticket.passLimit();
        } else if (call.deadlineNanos() != 0) {
            ticket.dueAt(call.deadlineNanos(), System.nanoTime());
        }
        return ticket;
    }

    /// Whoever declares what calls need, or gives the node fewer slots, has said how many may run. Calls would
    /// otherwise go back and forth between the queue for slots and this one.
    private boolean passLimit(Map<String, Long> resources) {
        return !slowStart || !resources.isEmpty() || node.options().concurrency() < NodeOptions.DEFAULT.concurrency();
    }

    /// Sets whether the limits of functions hold before the heap was full.
    void slowStart(boolean enabled) {
        slowStart = enabled;
    }

    /// Moves the turn from the ticket to the call. If it needs no processor, it runs without the ticket.
    private void takeTurn(Execution call, FunctionProfile function) {
        @Nullable Ticket<Execution> ticket = call.ticket;
        ConcurrencyLimit.@Nullable Turn turn = ticket == null ? null : ticket.takeTurn();
        if (turn != null) {
            call.turn = turn;
        }
        if (!function.computes() && call.declaredProcessors() == 0) {
            function.countCall();
            leave(call);
        }
    }

    /// Passes the turn of a call on, because its function has ended or waits for other calls.
    void endTurn(Execution call) {
        ConcurrencyLimit.@Nullable Turn turn = call.turn;
        if (turn != null) {
            call.turn = null;
            turn.end(System.nanoTime());
            if (call.profile().hasWaiting()
                    && (call.ticket == null || call.isInFunction())) { // else its processor follows
                advance();
            }
        }
    }

    /// The request of a call for a processor, and its result.
    private final class Request implements LongConsumer {
        private final Execution call;
        private final Ticket<Execution> ticket;
        private Gate.@Nullable Entry entry;
        private boolean lendsSlot;

        Request(Execution call, Ticket<Execution> ticket) {
            this.call = call;
            this.ticket = ticket;
        }

        @Override
        public void accept(long now) {
            if (entry != null) {
                return;
            }
            call.ticket = ticket;
            if (queue.tryStart(ticket, now)) {
                call.state().leave(Wait.PROCESSOR); // if this step is repeated
                call.state().hold(CalleeState.SLOT);
                entry = Gate.Entry.RUN;
            } else if (call.demands().rejecting() && call.declaredProcessors() > 0) {
                entry = Gate.Entry.FULL;
            } else {
                call.state().release(CalleeState.SLOT); // the gate counts it among those that are set aside
                call.state().waitFor(Wait.PROCESSOR); // first, as another thread may perform the effects at once
                queue.enqueue(ticket, now);
                lendsSlot = node.executions().admission().setAside(call);
                entry = Gate.Entry.WAIT;
            }
        }
    }

    /// Records that the caller of a waiting call consents to its start.
    void consented(Execution call) {
        consented(List.of(call));
    }

    void consented(List<Execution> calls) {
        change(now -> {
            for (Execution each : calls) {
                @Nullable Ticket<Execution> ticket = each.ticket;
                if (ticket != null) {
                    queue.consented(ticket, now);
                }
            }
        });
    }

    /// Whether a call has asked for a processor, and its caller takes it for started.
    synchronized boolean hasConsent(RemoteExecution call) {
        @Nullable Ticket<Execution> ticket = call.ticket;
        return ticket != null && (queue.hasConsent(ticket) || !call.waitTold);
    }

    /// Removes a waiting call.
    ///
    /// @return true if the call still waited; the caller of this method must then end it
    boolean remove(Execution call) {
        synchronized (this) {
            if (!call.state().waitsFor(Wait.PROCESSOR)) {
                return false;
            }
            drop(call, System.nanoTime());
            call.state().leave(Wait.PROCESSOR);
        }
        node.executions().gate().endAside(call);
        leave(call);
        return true;
    }

    /// Frees the processor of a call whose function has returned.
    ///
    /// @return whether many short calls of its batch wait. The next one then starts only at [#leave], when the
    ///     carrier of this one is free for it
    boolean ended(Execution call) {
        synchronized (this) {
            @Nullable Ticket<Execution> ticket = call.ticket;
            drop(call, System.nanoTime());
            if (ticket != null && queue.manyFollow(ticket)) {
                return true;
            }
        }
        leave(call);
        return false;
    }

    /// Passes the processor of a call on.
    void leave(Execution call) {
        synchronized (this) {
            drop(call, System.nanoTime()); // needs no memory, unlike the rest
        }
        advance();
    }

    private void advance() {
        try {
            change(_ -> {});
        } catch (OutOfMemoryError e) {
            // the next tick starts the next call
        }
    }

    private void drop(Execution call, long now) {
        @Nullable Ticket<Execution> ticket = call.ticket;
        if (ticket != null) {
            queue.leave(ticket, now);
            call.ticket = null;
        }
    }

    /// Keeps counting a call whose function has not stopped.
    void abandoned(Execution call) {
        endTurn(call);
        change(now -> {
            watch(call, now, now);
            @Nullable Ticket<Execution> ticket = call.ticket;
            if (ticket != null) {
                queue.abandon(ticket, now);
            }
        });
    }

    /// Lets the queue sample a call whose function runs.
    private void watch(Execution call, long since, long now) {
        @Nullable Ticket<Execution> ticket = call.ticket;
        if (ticket == null) {
            ticket = new Ticket<>(call, call.profile(), call.terms());
            call.ticket = ticket;
            if (!call.isInFunction()) { // read after the write, so that this thread or the call's returns the ticket
                call.ticket = null;
                return;
            }
            ticket.began(now - TimeUnit.MILLISECONDS.toNanos(call.runMillis()), call.seenWaiting);
        }
        queue.watch(ticket, since);
    }

    /// Records that a call hands its work to another thread, which libraries do only for work that computes.
    ///
    /// @return ends that
    synchronized Runnable countDelegation(FunctionProfile function) {
        function.expectComputing();
        return search.countDelegation();
    }

    /// Lowers the number of calls that run at once, because one has found the heap full.
    void heapWasFull(Execution failed) {
        if (!failed.sawFullHeap) {
            ErrorGuard.untilMemory(node.pools()::heapWasFull);
        }
        change(now -> heap.halve(failed, queue, now));
    }

    void forget(CalleeSession closedSession) {
        change(_ -> queue.forget(closedSession));
    }

    synchronized void close() {
        closed = true;
        reportToCarriers();
    }

    // ---- samples, on the thread of the timers

    void tick() {
        ComputingSearch.Found found = search.next(computing());
        if (found.isEmpty() && isIdle()) {
            stuck.look(List.of());
            return;
        }
        change(now -> {
            found.teach(queue);
            found.toWatch().forEach(each -> watch(each, now - found.nanos(), now));
            queue.sample(Sampling::activity, now);
            queue.adjustLimits(now);
        });
        readings.refresh(mayGrow());
        stuck.look(abandonedNow());
        lateToBegin().forEach(node.executions().admission()::requeue);
    }

    private synchronized Set<FunctionProfile> mayGrow() {
        return queue.mayGrow();
    }

    private synchronized List<Execution> lateToBegin() {
        return queue.lateToBegin(System.nanoTime());
    }

    private void sampleEarly() {
        change(now -> {
            isSampleScheduled = false;
            queue.sample(Sampling::activity, now);
        });
    }

    synchronized boolean isIdle() {
        return queue.isIdle();
    }

    private synchronized List<Execution> abandonedNow() {
        return queue.abandoned();
    }

    // ---- reading

    int count() {
        return count;
    }

    /// The number of calls that compute for long enough to be noticed, without abandoned ones.
    synchronized int computing() {
        return Math.max(0, queue.computing() - queue.abandoned().size());
    }

    /// The number of calls that wait for a processor.
    int waiting() {
        return node.executions().gate().aside();
    }

    synchronized List<Execution> waitingCalls() {
        return queue.waiting();
    }

    /// The estimated processor time of the waiting calls.
    ///
    /// @param atCallers how many more calls of the same function wait at their callers
    synchronized Duration waitingWork(ToLongFunction<Execution> atCallers) {
        return Duration.ofNanos(queue.waitingWork(System.nanoTime(), atCallers));
    }

    /// The abandoned calls that still compute.
    List<Execution> abandoned() {
        return stuck.abandoned();
    }

    StuckWatch stuckWatch() {
        return stuck;
    }

    /// Whether abandoned calls hold all processors, or a class is unusable.
    boolean isStuck() {
        return stuck.isStuck();
    }

    /// How many stored calls of a function the node should start now.
    int roomToPull(FunctionProfile function, Map<String, Long> resources) {
        int declared = declaredIn(resources);
        if (!function.computes() && !function.limit().applies() && declared == 0) {
            return Integer.MAX_VALUE;
        }
        synchronized (this) {
            return queue.roomToPull(function, declared, passLimit(resources), System.nanoTime());
        }
    }
}
