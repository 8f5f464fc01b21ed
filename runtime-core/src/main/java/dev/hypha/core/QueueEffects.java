package dev.hypha.core;

import dev.hypha.core.internal.callee.CalleeState;
import dev.hypha.core.internal.callee.CalleeState.Wait;
import dev.hypha.core.internal.scheduling.ConcurrencyLimit;
import dev.hypha.core.internal.scheduling.Effects;
import dev.hypha.core.internal.scheduling.Ticket;
import dev.hypha.spi.internal.ErrorGuard;
import dev.hypha.spi.internal.NodeLog;
import java.util.HashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Collects the decisions of the [NodeQueue] under its lock, and performs them after it, in their order: sending a
/// frame can run any other part of the node.
final class QueueEffects implements Effects<Execution> {
    private static final Logger LOG = NodeLog.of(QueueEffects.class);

    /// Further reports wait for the next tick, so that those of a batch become ranges.
    private static final int PROMPT_REPORTS_PER_TICK = 16;

    private final Executions executions;
    private final Executions.Listener listener;
    private final Queue<Runnable> due = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean performing = new AtomicBoolean();
    private final ErrorGuard guard = new ErrorGuard("the start of calls");

    /// The callers that have reports or questions waiting, which share one write. Used by the thread that performs.
    private final Set<StartConsent> unflushed = new HashSet<>();

    private int reports;
    private boolean isFlushDue;
    private final Runnable flushing = this::flush;

    QueueEffects(Executions executions, Executions.Listener listener) {
        this.executions = executions;
        this.listener = listener;
    }

    @Override
    public void start(Execution call) {
        Runnable start = () -> {
            call.reportDequeued();
            executions.admission().startThread(call);
        };
        @Nullable Ticket<Execution> ticket = call.ticket;
        if (ticket != null && ticket.hasResources() && !call.state().holds(CalleeState.RESOURCES)) {
            call.resourcesChanged(true);
            call.state().hold(CalleeState.RESOURCES);
        }
        call.state().hold(call.ungated ? 0 : CalleeState.SLOT);
        if (ticket != null && !ticket.hasResources() && !ticket.hasTurn() && ticket.usage() == null) {
            call.ticket = null; // it has only waited for a slot, and ends like any quick call
        }
        call.state().leave(Wait.QUEUE);
        due.add(start);
    }

    @Override
    public void reportQueued(Execution call, boolean isFull) {
        due.add(() -> {
            if (call instanceof RemoteExecution remote) {
                consentOf(remote).reportQueued(remote, isFull);
                reports++;
            } else {
                call.reportQueued(isFull);
            }
        });
    }

    @Override
    public void ask(Execution call) {
        due.add(() -> {
            if (call instanceof RemoteExecution remote && executions.admission().checkWaiting(call)) {
                consentOf(remote).ask(remote);
                isFlushDue = true;
            }
        });
    }

    private StartConsent consentOf(RemoteExecution call) {
        StartConsent consent = call.session().consent;
        unflushed.add(consent);
        return consent;
    }

    private void flush() {
        unflushed.forEach(StartConsent::flush);
        unflushed.clear();
        isFlushDue = false;
    }

    /// Writes the reports that have waited for a tick.
    void tick() {
        due.add(() -> {
            reports = 0;
            isFlushDue = true;
        });
        perform();
    }

    @Override
    public void offerProcessor(Object caller) {
        due.add(caller instanceof StartConsent consent ? consent::offerProcessor : listener::processorIdle);
    }

    @Override
    public void offerRoom(Object caller, Map<String, Long> resources) {
        if (caller instanceof StartConsent consent) {
            due.add(() -> consent.offerRoom(resources));
        }
    }

    @Override
    public void warnOfLimit(Execution call, ConcurrencyLimit.Reached limit) {
        due.add(() -> LOG.warn(
                "HYP-RUN-022 node {} has held calls of {} back for seconds, and runs {} at once: {}. If more should run,"
                        + " declare their number with maxPerNode, or set slow-start: false",
                call.node(),
                call.function().name(),
                limit.calls(),
                limit.reason()));
    }

    /// Performs the effects, unless another thread is doing so.
    void perform() {
        while (!due.isEmpty() && performing.compareAndSet(false, true)) {
            try {
                for (@Nullable Runnable next = due.poll(); next != null; next = due.poll()) {
                    perform(next);
                }
                if (isFlushDue || (!unflushed.isEmpty() && reports <= PROMPT_REPORTS_PER_TICK)) {
                    perform(flushing);
                }
            } finally {
                performing.set(false);
            }
        }
    }

    private void perform(Runnable effect) {
        try {
            ErrorGuard.untilMemory(effect);
        } catch (RuntimeException e) {
            guard.failed(e); // it concerns another call than that of this thread
        }
    }
}
