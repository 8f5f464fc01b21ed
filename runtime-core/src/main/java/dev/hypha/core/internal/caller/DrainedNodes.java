package dev.hypha.core.internal.caller;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hypha.Call;
import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.core.internal.code.Abilities;
import dev.hypha.core.internal.support.TimeLimit;
import dev.hypha.placement.Placer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The workers that drain, or have just left after a drain. They may be restarting. Thread safe.
public final class DrainedNodes {
    /// A node, and the functions that it can run.
    public record Worker(NodeInfo info, Abilities abilities) {}

    /// The nodes as they would be after their return.
    @GuardedBy("this")
    private final Map<NodeId, Worker> nodes = new HashMap<>();

    @GuardedBy("this")
    private final Map<NodeId, Long> leftNanos = new HashMap<>();

    /// Learns from the present nodes.
    ///
    /// @param kept how long a node that has left is remembered
    public synchronized void update(List<Worker> present, Duration kept) {
        long now = System.nanoTime();
        nodes.keySet().forEach(each -> leftNanos.putIfAbsent(each, now));
        for (Worker worker : present) {
            NodeInfo each = worker.info;
            if (each.state() == NodeInfo.State.DRAINING) {
                nodes.put(
                        each.id(),
                        new Worker(
                                new NodeInfo(
                                        each.id(),
                                        each.labels(),
                                        each.taints(),
                                        each.runsCalls(),
                                        false,
                                        NodeInfo.State.ACTIVE),
                                worker.abilities));
                leftNanos.remove(each.id());
            } else if (each.state() == NodeInfo.State.ACTIVE) {
                nodes.remove(each.id());
            }
        }
        nodes.keySet().removeIf(each -> !isRecent(each, kept));
        leftNanos.keySet().retainAll(nodes.keySet());
    }

    /// Whether a node that drains, or has left within some time, would admit a call.
    public synchronized boolean anyAdmits(Call<?> call, Duration within) {
        return nodes.values().stream()
                .anyMatch(each -> isRecent(each.info.id(), within)
                        && Placer.admits(each.info, call.placement().rules())
                        && (call.unit().isPresent()
                                || each.abilities.lacking(call.function().id()) == null));
    }

    private synchronized boolean isRecent(NodeId node, Duration within) {
        @Nullable Long left = leftNanos.get(node);
        return left == null || System.nanoTime() - left < TimeLimit.saturatedNanos(within);
    }
}
