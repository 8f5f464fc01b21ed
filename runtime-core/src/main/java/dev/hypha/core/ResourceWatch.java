package dev.hypha.core;

import dev.hypha.core.internal.scheduling.Resources.Standstill;
import dev.hypha.spi.NeedResources;
import dev.hypha.spi.internal.NodeLog;
import java.util.HashMap;
import java.util.HashSet;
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

    private final NodeQueue queue;
    /// For how many checks each standstill has lasted.
    private Map<Standstill<Execution>, Integer> checks = Map.of();

    private final Set<Execution> reported = new HashSet<>();

    ResourceWatch(NodeQueue queue) {
        this.queue = queue;
    }

    void look() {
        reported.removeIf(each -> queue.obstacleOf(each).isEmpty());
        Map<Standstill<Execution>, Integer> now = new HashMap<>();
        for (Standstill<Execution> each : queue.read(it -> it.standstills(Execution::isBlocked))) {
            int count = checks.getOrDefault(each, 0) + 1;
            now.put(each, count);
            boolean isNeed = NeedResources.isNeed(each.resource());
            boolean hasLasted = count > (isNeed ? 2 : 1); // the queue first lets smaller needs overtake
            if (hasLasted
                    && (isStuck(each) || (isNeed && count >= CHECKS_WITHOUT_PROOF))
                    && reported.add(each.next())) {
                warn(each);
            }
        }
        checks = now;
    }

    /// Whether a holder waits for a call that waits for resources. If they only wait for other calls, the queue
    /// behind them is ordinary.
    private static boolean isStuck(Standstill<Execution> standstill) {
        for (@Nullable Execution each = standstill.next().parentHere(); each != null; each = each.parentHere()) {
            if (standstill.holders().contains(each)) {
                return true;
            }
        }
        return standstill.holders().stream()
                .anyMatch(each -> each.family().children().anyWaitsForResources());
    }

    private void warn(Standstill<Execution> standstill) {
        String name = standstill.resource();
        Execution next = standstill.next();
        LOG.warn(
                "HYP-PLACE-004 node {}: {} {} waits for {}{}. A call keeps its resources while it"
                        + " waits; require the resource in the parent or in its children, not in both",
                next.node(),
                next.function().name(),
                next.id(),
                NeedResources.isNeed(name)
                        ? NeedResources.text(name, next.demands().resources().getOrDefault(name, 0L))
                        : "the resource " + name,
                Waiting.holders(next, standstill.holders()));
    }
}
