package dev.hypha.core;

import dev.hypha.DrainReport;
import dev.hypha.core.internal.support.Once;
import dev.hypha.transport.Transport;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The steps in which a node leaves: it is retired, drains, is cut off from its calls, and is closed. A step is
/// never undone.
final class Departure {
    private final NodeParts node;
    private final Consumer<Consumer<Transport>> freeing;
    private final AtomicBoolean begun = new AtomicBoolean();
    private final List<Runnable> retirement = new CopyOnWriteArrayList<>();
    private volatile Runnable farewell = () -> {};
    private volatile boolean retired;
    private volatile boolean draining;
    private volatile boolean cutOff;
    private volatile boolean closed;
    private volatile boolean settled;

    /// @param freeing frees everything that the node holds, and ends its transport with the given action
    Departure(NodeParts node, Consumer<Consumer<Transport>> freeing) {
        this.node = node;
        this.freeing = freeing;
    }

    /// Accepts no more calls from the node's own program, except those that running tasks spawn.
    void retire() {
        retired = true;
        retirement.forEach(Runnable::run);
    }

    /// Runs an action once, when the node is retired, unless it is killed.
    void whenRetired(Runnable action) {
        Runnable once = new Once(action);
        retirement.add(once);
        if (retired) {
            once.run();
        }
    }

    boolean isRetired() {
        return retired;
    }

    /// Throws if the calling thread may spawn no call any more. Running calls still may while the node drains.
    void checkSpawn() {
        if (closed || (retired && Execution.currentOrNull() == null)) {
            throw new IllegalStateException("HYP-RUN-001 the runtime of node " + node.id() + " is closed");
        }
    }

    boolean isDraining() {
        return draining;
    }

    /// Notes that all calls which have run here have their outcomes, for the callers that connect after that.
    void settled() {
        settled = true;
    }

    boolean isSettled() {
        return settled;
    }

    /// From now on calls may end because the node ends. Their stored checkpoints are kept.
    void cutOff() {
        cutOff = true;
    }

    boolean isCutOff() {
        return cutOff;
    }

    boolean isClosed() {
        return closed;
    }

    void farewell(Runnable action) {
        farewell = action;
    }

    DrainReport drain(Duration timeout) throws InterruptedException {
        draining = true;
        retire();
        return new Drain(node).run(timeout);
    }

    DrainReport leave(Duration timeout) {
        if (!begun.compareAndSet(false, true)) {
            return DrainReport.nothing(node.id());
        }
        boolean interrupted = Thread.interrupted();
        DrainReport report;
        try {
            report = drain(interrupted ? Duration.ZERO : timeout);
        } catch (InterruptedException e) {
            interrupted = true;
            report = new Drain(node).cutOff();
        }
        cutOff = true;
        node.services().leave();
        farewell.run();
        closed = true;
        node.peers().close();
        freeing.accept(Transport::close);
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return report;
    }

    /// Whether the node has no work, apart from one call: no other call runs or waits here, and each other call
    /// that the node has spawned has its outcome.
    boolean isQuiet(@Nullable Execution but) {
        int own = but instanceof LocalExecution here
                        && here.node.equals(node)
                        && !here.spawned().isDone()
                ? 1
                : 0;
        // In this order, because a call that runs here may detach another and end.
        return node.executions().isIdle(but) && node.dispatcher().open().count() <= own;
    }

    void kill() {
        if (!begun.compareAndSet(false, true)) {
            return;
        }
        retired = true;
        cutOff = true;
        closed = true;
        freeing.accept(Transport::abort);
        node.peers().close();
        node.executions().all().forEach(Execution::cancel);
    }
}
