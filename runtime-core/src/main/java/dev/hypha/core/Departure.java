package dev.hypha.core;

import dev.hypha.DrainReport;
import dev.hypha.transport.Transport;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/// The steps in which a node leaves: it is retired, drains, is cut off from its calls, and is closed. A step is
/// never undone.
final class Departure {
    /// What the holders of locks get if calls have used the timeout up. Deployments leave 20 s after that timeout.
    private static final Duration SERVICES_MIN = Duration.ofSeconds(10);

    private final NodeBase node;
    private final Executions executions;
    private final Dispatcher dispatcher;
    private final Peers peers;
    private final Consumer<Consumer<Transport>> freeing;
    private final AtomicBoolean begun = new AtomicBoolean();
    private volatile Runnable farewell = () -> {};

    /// @param freeing frees everything that the node holds, and ends its transport with the given action
    Departure(
            NodeBase node,
            Executions executions,
            Dispatcher dispatcher,
            Peers peers,
            Consumer<Consumer<Transport>> freeing) {
        this.node = node;
        this.executions = executions;
        this.dispatcher = dispatcher;
        this.peers = peers;
        this.freeing = freeing;
    }

    void farewell(Runnable action) {
        farewell = action;
    }

    DrainReport drain(Duration timeout) throws InterruptedException {
        node.status().beginDrain();
        return new Drain(node, executions, dispatcher, peers).run(timeout);
    }

    DrainReport leave(Duration timeout, Duration spent, Runnable beforeServices) {
        if (!begun.compareAndSet(false, true)) {
            return DrainReport.nothing(node.id());
        }
        boolean interrupted = Thread.interrupted();
        long begunAt = System.nanoTime();
        Duration left = Collections.max(List.of(Duration.ZERO, timeout.minus(spent)));
        DrainReport report;
        try {
            report = drain(interrupted ? Duration.ZERO : left);
        } catch (InterruptedException e) {
            interrupted = true;
            report = new Drain(node, executions, dispatcher, peers).cutOff();
        }
        node.status().cutOff();
        beforeServices.run();
        Duration forServices = Collections.max(
                List.of(left.minusNanos(System.nanoTime() - begunAt), Collections.min(List.of(timeout, SERVICES_MIN))));
        node.services().leave(interrupted ? Duration.ZERO : forServices);
        farewell.run();
        node.status().closed();
        peers.close();
        freeing.accept(Transport::close);
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return report;
    }

    void kill() {
        if (!begun.compareAndSet(false, true)) {
            return;
        }
        node.status().killed();
        freeing.accept(Transport::abort);
        peers.close();
        executions.all().forEach(Execution::cancel);
    }
}
