package dev.hypha.core;

import dev.hypha.NodeId;
import dev.hypha.spi.internal.ErrorGuard;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.spi.internal.UnusableClasses;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/// Finds that abandoned calls hold all processors of a node, or that it needs one of the [UnusableClasses], and
/// reports that to its log and to its callers. Runs on the thread of the timers.
final class StuckWatch {
    private static final Logger LOG = NodeLog.of(StuckWatch.class);

    /// The state changes when this many more ticks speak against it than for it. A call may write a log line at times.
    private static final int TICKS_TO_CHANGE = 25;

    private final NodeId node;
    private final Runnable whenChanged;
    private final int processors;
    private volatile List<Execution> abandoned = List.of();
    private volatile boolean stuck;
    private int ticksAgainst;
    private volatile Optional<String> unusableClass = Optional.empty();
    private boolean hasReportedClass;

    StuckWatch(NodeId node, Runnable whenChanged, int processors) {
        this.node = node;
        this.whenChanged = whenChanged;
        this.processors = processors;
    }

    /// Examines the exception of a call, on any thread.
    void callThrew(Throwable thrown) {
        Optional<String> found = UnusableClasses.in(thrown);
        if (found.isPresent()) {
            unusableClass = found;
        }
    }

    /// @param computing the abandoned calls that compute now
    void look(List<Execution> computing) {
        reportUnusableClass();
        int held = 0;
        for (Execution each : computing) {
            held += Math.max(1, each.needs().processors());
        }
        boolean holdAll = held >= processors;
        if (holdAll || !stuck) {
            abandoned = computing;
        }
        ticksAgainst = Math.max(0, ticksAgainst + (holdAll == stuck ? -1 : 1));
        if (ticksAgainst >= TICKS_TO_CHANGE) {
            ticksAgainst = 0;
            stuck = holdAll;
            whenChanged.run();
            log();
        }
    }

    private void reportUnusableClass() {
        Optional<String> name = unusableClass.isPresent() ? unusableClass : ErrorGuard.unusableClass();
        if (hasReportedClass || name.isEmpty()) {
            return;
        }
        unusableClass = name;
        whenChanged.run();
        LOG.error(
                "HYP-RUN-021 node {} needs a restart: memory ran out while the class {} was initialized, and the JVM"
                        + " does not try that again. The node is not ready, and callers avoid it",
                node,
                name.get());
        hasReportedClass = true; // last, as the steps before are repeated if the heap is still full
    }

    private void log() {
        if (!stuck) {
            LOG.info("node {} has its processors back: abandoned calls have ended", node);
            return;
        }
        LOG.warn(
                "HYP-RUN-014 abandoned calls hold all {} processors of node {}: {}. It is not ready, and callers avoid it."
                        + " Restart it; and let these functions stop when they are cancelled",
                processors,
                node,
                abandoned.stream()
                        .collect(Collectors.groupingBy(
                                each -> each.function().name(), TreeMap::new, Collectors.counting())));
    }

    List<Execution> abandoned() {
        return abandoned;
    }

    boolean isStuck() {
        return stuck || unusableClass.isPresent();
    }
}
