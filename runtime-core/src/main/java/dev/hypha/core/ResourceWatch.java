package dev.hypha.core;

import dev.hypha.NodeId;
import dev.hypha.core.internal.scheduling.CallQueue;
import dev.hypha.core.internal.scheduling.Obstacle;
import dev.hypha.spi.NeedResources;
import dev.hypha.spi.internal.NodeLog;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Warns of resources whose holders wait for calls that need them. Neither can go on, and nothing else would show it.
/// Runs on the thread of the timers.
final class ResourceWatch {
    private static final Logger LOG = NodeLog.of(ResourceWatch.class);
    static final long PERIOD_MILLIS = 2_000;
    /// A holder may wait for its grandchild through another node, which this one cannot see. So after this many
    /// checks without a change, a wait for a need is reported without proof.
    private static final int CHECKS_WITHOUT_PROOF = 30;

    private final NodeId node;
    private final NodeQueue queue;
    /// For how many checks each standstill has lasted.
    private Map<Standstill, Integer> checks = Map.of();

    private final Set<Execution> reported = new HashSet<>();

    /// A resource whose holders all wait, and the next call that waits for it.
    private record Standstill(String resource, List<Execution> holders, Execution next) {}

    ResourceWatch(NodeId node, NodeQueue queue) {
        this.node = node;
        this.queue = queue;
    }

    void look() {

        Map<String, Execution> nextInLine = new HashMap<>();
        for (CallQueue.Backlog<Execution> each : queue.read(CallQueue::backlogs)) {
            if (each.obstacle() == Obstacle.RESOURCES) {
                each.first().demands().resources().keySet().forEach(name -> nextInLine.putIfAbsent(name, each.first()));
            }
        }
        reported.retainAll(nextInLine.values());
        Map<Standstill, Integer> now = new HashMap<>();
        nextInLine.forEach((name, next) -> {
            List<Execution> holders = queue.read(it -> it.resources().holders(name));
            if (!holders.isEmpty() && holders.stream().allMatch(Execution::isBlocked)) {
                Standstill found = new Standstill(name, holders, next);
                now.put(found, checks.getOrDefault(found, 0) + 1);
            }
        });
        checks = now;
        now.forEach((standstill, count) -> {
            boolean isNeed = NeedResources.isNeed(standstill.resource);
            if (count <= (isNeed ? 2 : 1)) { // the queue first lets smaller needs overtake

                return;
            }
            if ((isStuck(standstill) || (isNeed && count >= CHECKS_WITHOUT_PROOF)) && reported.add(standstill.next)) {
                warn(standstill);
            }
        });
    }

    /// Whether a holder waits for a call that waits for resources. If they only wait for other calls, the queue
    /// behind them is ordinary.
    private static boolean isStuck(Standstill standstill) {
        for (@Nullable Execution each = standstill.next.parentHere(); each != null; each = each.parentHere()) {
            if (standstill.holders.contains(each)) {
                return true;
            }
        }
        return standstill.holders.stream()
                .anyMatch(each -> each.family().children().anyWaitsForResources());
    }

    private void warn(Standstill standstill) {
        String name = standstill.resource;
        Execution next = standstill.next;
        LOG.warn(
                "HYP-PLACE-004 node {}: {} {} waits for {}{}. A call keeps its resources while it"
                        + " waits; require the resource in the parent or in its children, not in both",
                node,
                next.function().name(),
                next.id(),
                NeedResources.isNeed(name)
                        ? NeedResources.text(name, next.demands().resources().getOrDefault(name, 0L))
                        : "the resource " + name,
                Waiting.holders(next, standstill.holders));
    }
}
