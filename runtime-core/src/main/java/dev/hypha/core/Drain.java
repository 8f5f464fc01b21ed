package dev.hypha.core;

import dev.hypha.Cancellation;
import dev.hypha.DrainReport;
import dev.hypha.core.internal.support.Quiet;
import dev.hypha.spi.internal.Launcher;
import dev.hypha.spi.internal.NodeLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// One drain of a node that accepts no new calls, with the numbers for its report.
final class Drain {
    private static final Logger LOG = NodeLog.of(Drain.class);
    private static final long CANCEL_SLACK_MILLIS = 1_000;
    private static final int NAMED_MAX = 20;

    private final NodeBase node;
    private final Executions executions;
    private final Dispatcher dispatcher;
    private final Peers peers;
    private final int movedBefore;
    private final @Nullable Execution drainer = Execution.currentOrNull();
    private List<Execution> running = List.of();
    private final Set<Execution> cut = new LinkedHashSet<>();
    private int handedBack;

    Drain(NodeBase node, Executions executions, Dispatcher dispatcher, Peers peers) {
        this.node = node;
        this.executions = executions;
        this.dispatcher = dispatcher;
        this.peers = peers;
        this.movedBefore = executions.movedSoFar();
    }

    DrainReport run(Duration timeout) throws InterruptedException {
        peers.changed();
        executions.goAway();
        Set<Execution> all = new LinkedHashSet<>(others()); // now: handing calls back may let others end
        handedBack =
                executions.giveBack(each -> each instanceof RemoteExecution remote && !remote.adopted, node.draining());
        all.addAll(others());
        all.removeIf(Drain::neverRan);
        running = List.copyOf(all);
        cut.addAll(ExitCalls.end(running));
        for (Execution each : running) {
            if (each instanceof RemoteExecution remote) {
                boolean unusedMoved = remote.moveIfPossible(); // else perhaps at its next checkpoint
            }
        }
        if (!Quiet.await(timeout, () -> dispatcher.isQuiet(drainer))) {
            cancelRest();
            boolean unusedInTime =
                    Quiet.await(node.options().cancelGrace().plusMillis(CANCEL_SLACK_MILLIS), () -> others().isEmpty());
        }
        if (cut.isEmpty()) { // otherwise a function may have run without an outcome
            node.status().settled();
            executions.settled();
        }
        return report();
    }

    /// Cancels the remaining calls, because there is no time left.
    DrainReport cutOff() {
        cancelRest();
        return report();
    }

    private void cancelRest() {
        node.status().cutOff();
        executions.cutOff();
        List<Execution> rest = others();
        rest.removeIf(each -> each.state().reason() == Cancellation.Reason.MOVED);
        cut.addAll(rest);
        rest.forEach(Execution::cancel);
        warn(rest.stream().filter(Execution::isListed).toList());
    }

    private void warn(List<Execution> cancelled) {
        if (cancelled.isEmpty()) {
            return;
        }
        LOG.warn(
                "HYP-CALL-019 node {} leaves, and cuts off {} calls that have not ended in time: {}{}. Idempotent calls"
                        + " run again elsewhere; {}",
                node.id(),
                cancelled.size(),
                cancelled.stream()
                        .limit(NAMED_MAX)
                        .map(each -> each.function().name()
                                + each.name().map(it -> " [" + it + "]").orElse("") + " " + each.id())
                        .collect(Collectors.joining(", ")),
                cancelled.size() > NAMED_MAX ? " and " + (cancelled.size() - NAMED_MAX) + " more" : "",
                System.getProperty(Launcher.DRAIN_SECONDS) == null
                        ? "raise drain-timeout to let calls finish"
                        : "with checkpoints, they would not begin anew");
    }

    private List<Execution> others() {
        List<Execution> others = new ArrayList<>(executions.all());
        others.remove(drainer);
        return others;
    }

    /// This can become true late: a call that arrives while the drain begins is refused by its event loop.
    private static boolean neverRan(Execution execution) {
        return execution.hasEnded() && !execution.isStarted();
    }

    private DrainReport report() {
        int moved = executions.movedSoFar() - movedBefore;
        int endedByThemselves = (int) running.stream()
                        .filter(each -> !cut.contains(each) && !neverRan(each))
                        .count()
                - moved;
        return new DrainReport(
                node.id(),
                Math.max(0, endedByThemselves),
                handedBack,
                moved,
                cut.size(),
                dispatcher.pending().all().size() + peers.outstanding());
    }
}
