package dev.hypha.core;

import dev.hypha.core.internal.callee.CalleeState.Wait;
import dev.hypha.core.internal.scheduling.Effects;
import dev.hypha.spi.internal.ErrorGuard;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// Collects the decisions of the [Processors] under their lock, and performs them after it, in their order: sending a
/// frame can run any other part of the node.
final class ProcessorEffects implements Effects<Execution> {
    private final NodeParts node;
    private final Queue<Runnable> due = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean performing = new AtomicBoolean();
    private final ErrorGuard guard = new ErrorGuard("the start of calls");

    /// The callers that have reports or questions waiting, which share one write. Used by the thread that performs.
    private final Set<CalleeSession> unflushed = new HashSet<>();

    private final Runnable flushing = this::flush;

    ProcessorEffects(NodeParts node) {
        this.node = node;
    }

    @Override
    public void start(Execution call) {
        call.state().leave(Wait.PROCESSOR);
        due.add(() -> node.executions().admission().resume(call));
    }

    @Override
    public void reportQueued(Execution call) {
        due.add(() -> {
            flushLater(call);
            call.reportWaitForProcessor();
        });
    }

    @Override
    public void ask(Execution call) {
        due.add(() -> {
            flushLater(call);
            call.askForConsent();
        });
    }

    private void flushLater(Execution call) {
        if (call instanceof RemoteExecution remote) {
            unflushed.add(remote.session());
        }
    }

    private void flush() {
        for (CalleeSession each : unflushed) {
            each.reports.finish();
            each.flush();
        }
        unflushed.clear();
    }

    @Override
    public void offer(Object caller) {
        due.add(
                caller instanceof CalleeSession session
                        ? session::offerProcessor
                        : () -> node.balancing().idle(null));
    }

    /// Performs the effects, unless another thread is doing so.
    void perform() {
        while (!due.isEmpty() && performing.compareAndSet(false, true)) {
            try {
                for (@Nullable Runnable next = due.poll(); next != null; next = due.poll()) {
                    perform(next);
                }
                if (!unflushed.isEmpty()) {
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
