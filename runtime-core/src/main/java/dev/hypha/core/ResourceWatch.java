package dev.hypha.core;

import dev.hypha.spi.internal.NodeLog;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;

/// Warns when calls that hold a resource wait for calls that need it. Neither can go on, and nothing else would show
/// it. Runs on the thread of the timers.
final class ResourceWatch {
    private static final Logger LOG = NodeLog.of(ResourceWatch.class);
    static final long PERIOD_MILLIS = 2_000;

    private final NodeParts node;
    /// The next call of each resource whose holders all waited at the last check.
    private Map<String, Execution> stuck = Map.of();

    private Set<Execution> reported = Set.of();

    ResourceWatch(NodeParts node) {
        this.node = node;
    }

    void look() {
        Reservations reservations = node.executions().reservations();
        Map<String, Execution> now = reservations.nextInLine();
        now.entrySet().removeIf(each -> !isStuck(reservations.holders(each.getKey())));
        Set<Execution> lasting = new HashSet<>();
        now.forEach((name, next) -> {
            if (next.equals(stuck.get(name)) && lasting.add(next) && !reported.contains(next)) {
                LOG.warn(
                        "HYP-PLACE-004 node {}: {} {} waits for the resource {}{}. A call keeps its resources while it"
                                + " waits; require the resource in the parent or in its children, not in both",
                        node.id(),
                        next.function().name(),
                        next.id(),
                        name,
                        Waiting.holders(next, reservations.holders(name)));
            }
        });
        stuck = now;
        reported = lasting;
    }

    /// Whether all holders wait, and one of them for a call that waits for resources here. If they only wait for other
    /// calls, the queue behind them is ordinary.
    private static boolean isStuck(List<Execution> holders) {
        return holders.stream().allMatch(Execution::isBlocked)
                && holders.stream().anyMatch(each -> each.family().hasChildWaitingForResources());
    }
}
