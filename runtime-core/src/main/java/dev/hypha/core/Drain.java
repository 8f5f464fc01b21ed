package dev.hypha.core;

import dev.hypha.DrainReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// One drain of a node that accepts no new calls, with the numbers for its report.
final class Drain {
    private static final long CANCEL_SLACK_MILLIS = 1_000;

    private final NodeParts node;
    private final Executions executions;
    private final int movedBefore;
    private final @Nullable Execution drainer = Execution.currentOrNull();
    private List<Execution> running = List.of();
    private Set<Execution> cut = Set.of();
    private int handedBack;

    Drain(NodeParts node) {
        this.node = node;
        this.executions = node.executions();
        this.movedBefore = executions.movedSoFar();
    }

    DrainReport run(Duration timeout) throws InterruptedException {
        node.peers().changed();
        executions.goAway();
        Set<Execution> all = new LinkedHashSet<>(others()); // now: handing calls back may let others end
        handedBack = executions.giveBack(each -> each instanceof RemoteExecution, node.draining());
        all.addAll(others());
        all.removeIf(Drain::neverRan);
        running = List.copyOf(all);
        for (Execution each : running) {
            if (each instanceof RemoteExecution remote) {
                boolean unusedMoved = remote.moveIfPossible(); // else perhaps at its next checkpoint
            }
        }
        if (!Quiet.await(timeout, () -> node.departure().isQuiet(drainer))) {
            cancelRest();
            boolean unusedInTime =
                    Quiet.await(node.options().cancelGrace().plusMillis(CANCEL_SLACK_MILLIS), () -> others().isEmpty());
        }
        if (cut.isEmpty()) { // otherwise a function may have run without an outcome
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
        node.departure().cutOff();
        cut = new LinkedHashSet<>(others());
        cut.removeIf(Execution::isMoving);
        cut.forEach(Execution::cancel);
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
                node.dispatcher().pending().size() + node.peers().outstanding());
    }
}
