package dev.hypha.core;

import dev.hypha.Cancellation;
import dev.hypha.NodeId;
import dev.hypha.Taint;
import dev.hypha.core.internal.frames.Demands;
import dev.hypha.placement.Placer;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Ends the calls on this node that do not tolerate its `NoExecute` taints: immediately, or after the shortest time
/// that their tolerations allow.
final class Evictions {
    private final NodeId node;
    private final Supplier<List<Execution>> calls;
    private volatile List<Taint> taints = List.of();

    Evictions(NodeId node, Supplier<List<Execution>> calls) {
        this.node = node;
        this.calls = calls;
    }

    /// Checks every call again after the taints of the node have changed. A call that is just being admitted is
    /// checked when it is in the tables, by [#admitted].
    synchronized void changed(List<Taint> all) {
        taints = all.stream()
                .filter(each -> each.effect() == Taint.Effect.NO_EXECUTE)
                .toList();
        List<Execution> here = calls.get();
        // waiting calls come first, so that they do not get the slots of evicted ones
        here.stream().filter(each -> !each.isStarted()).forEach(this::look);
        here.forEach(this::look);
    }

    /// Whether a call can run immediately, because it needs no resources and no taints have to be checked.
    boolean allow(Demands demands) {
        return taints.isEmpty() && demands.resources().isEmpty();
    }

    /// Checks a call that was just admitted.
    void admitted(Execution execution) {
        if (!taints.isEmpty()) {
            look(execution);
        }
    }

    private void look(Execution execution) {
        List<Taint> now = taints;
        Demands demands = execution.demands();
        long nanos = Placer.toleratedNanos(now, demands.tolerations());
        if (nanos <= 0) {
            evict(execution, "node " + node + " has the taint " + reason(now, demands));
        } else if (nanos == Long.MAX_VALUE) {
            @Nullable Family members = execution.familyOrNull();
            if (members != null) {
                members.evictNever();
            }
        } else {
            String reason = "node " + node + " has the taint " + names(now)
                    + ", which the call tolerates for a time that is over";
            execution.family().evictAfter(nanos, execution.host.node().timers(), () -> evict(execution, reason));
            if (execution.hasEnded()) {
                execution.family().evictNever();
            }
        }
    }

    private static void evict(Execution execution, String reason) {
        if (!execution.hasEnded() && !execution.isStopping()) {
            execution.family().evicted(reason); // before the reason can be read
            Stops.stop(execution, Cancellation.Reason.EVICTED);
        }
    }

    private static String reason(List<Taint> taints, Demands demands) {
        List<Taint> untolerated = taints.stream()
                .filter(each -> !Placer.tolerated(each, demands.tolerations()))
                .toList();
        return untolerated.isEmpty()
                ? names(taints) + ", which the call tolerates for no time"
                : names(untolerated) + ", which the call does not tolerate";
    }

    private static String names(List<Taint> taints) {
        return taints.stream().map(Taint::toString).collect(Collectors.joining(", "));
    }
}
