package dev.hypha.simulation.scenario;

import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.RetryPolicy;
import dev.hypha.core.Node;
import dev.hypha.simulation.engine.Scheduler;
import dev.hypha.simulation.engine.Trace;
import dev.hypha.testkit.internal.mix.AttemptFunctions;
import dev.hypha.testkit.internal.mix.AttemptFunctionsCalls;
import dev.hypha.testkit.internal.mix.Invariant;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/// Leads one call through one fault, and checks what its attempts see. A mix seldom has these orders of events, and
/// the faults that could cause them excuse too much.
final class AttemptChecks {
    private static final Duration BREAK = Duration.ofMillis(1_500);
    private static final Duration SOON = Duration.ofMillis(200);

    private final Trace trace = Scheduler.current().trace();
    private final Cluster cluster;
    private final NodeProcess process;
    private final Node client;
    private final RandomGenerator random;

    AttemptChecks(Cluster cluster, RandomGenerator random) {
        this.cluster = cluster;
        this.process = cluster.up().getLast();
        this.client = process.node;
        this.random = random;
    }

    /// The checks need a second worker, an ample grace, and verdicts that they give themselves.
    static boolean fit(Shape shape) {
        return shape.workers() > 1
                && shape.grace().equals(Shape.AMPLE_GRACE)
                && !shape.realMembership()
                && !shape.mayRefuse();
    }

    /// Runs one of the checks, on a thread of the client.
    void runOne() throws InterruptedException {
        switch (random.nextInt(3)) {
            case 0 -> checkRetryMoves();
            case 1 -> checkDeadlineAfterBreak();
            default -> checkOvertakenAttemptStops();
        }
    }

    private void checkRetryMoves() throws InterruptedException {
        client.spawn(AttemptFunctionsCalls.throwsAtFirst().retrying(RetryPolicy.upTo(2)))
                .join();
        List<String> nodes = AttemptFunctions.nodes();
        if (nodes.getFirst().equals(nodes.getLast())) {
            trace.violated(Invariant.PAUSES, "a retry ran where its call had failed", nodes.toString());
        }
    }

    private void checkDeadlineAfterBreak() throws InterruptedException {
        Duration timeout = Duration.ofSeconds(30);
        interrupt(process);
        long deadline = System.nanoTime() + timeout.toNanos();
        long seen =
                client.spawn(AttemptFunctionsCalls.deadline().within(timeout)).join();
        Duration excess = Duration.ofNanos(seen - deadline);
        if (excess.compareTo(SOON) > 0) {
            trace.violated(Invariant.STOPPING, "a break has postponed a deadline", excess.toString());
        }
    }

    private void checkOvertakenAttemptStops() throws InterruptedException {
        JoinHandle<?> call = client.spawn(AttemptFunctionsCalls.sleepsAtFirst().retrying(RetryPolicy.upTo(2)));
        Thread.sleep(SOON);
        NodeId first = new NodeId(AttemptFunctions.nodes().getFirst());
        interrupt(cluster.workersUp().stream()
                .filter(each -> each.node.id().equals(first))
                .findFirst()
                .orElseThrow());
        client.peers().dead(first, "it did not answer in time");
        Thread.sleep(BREAK);
        client.peers().alive(first);
        Thread.sleep(BREAK.multipliedBy(4));
        if (AttemptFunctions.nodes().size() > 1 && AttemptFunctions.sleeps()) {
            trace.violated(
                    Invariant.STOPPING,
                    "an attempt goes on beside the next",
                    AttemptFunctions.nodes().toString());
        }
        call.cancel();
    }

    private void interrupt(NodeProcess victim) {
        cluster.network.holdInbound(victim.node.id().name(), BREAK);
        cluster.network.holdOutbound(victim.node.id().name(), BREAK);
        Faults.reset(victim);
    }
}
