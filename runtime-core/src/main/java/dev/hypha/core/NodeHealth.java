package dev.hypha.core;

import dev.hypha.Call;
import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.core.internal.caller.FunctionHealth;
import dev.hypha.core.internal.caller.MissingProgram;
import dev.hypha.core.internal.caller.WarmNodes;
import dev.hypha.core.internal.frames.AvoidedFrame;
import dev.hypha.placement.internal.Chooser;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.ProcessFunction;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.transport.Features;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// What this node has seen of failing calls on other nodes, by function: [FunctionHealth] decides, and this class feeds
/// it and reports avoided nodes. Thread-safe. While nothing fails, a call only finds an empty table.
final class NodeHealth {
    private static final Logger LOG = NodeLog.of(NodeHealth.class);
    static final String METRIC = "hypha.placement.avoided";
    static final long PERIOD_MILLIS = 1_000;
    private static final int FAILURE_CHARS_MAX = 300;

    final WarmNodes warm = new WarmNodes();

    private final NodeId node;
    private final Map<FunctionDescriptor<?, ?>, FunctionHealth> functions = new ConcurrentHashMap<>();

    /// The avoided nodes and their functions at the last report.
    private volatile Map<NodeId, List<Avoidance>> reported = Map.of();

    /// The avoidances that the log has, as long as they last.
    private final Set<Avoided> logged = ConcurrentHashMap.newKeySet();

    private record Avoided(NodeId node, String function) {}

    NodeHealth(NodeId node) {
        this.node = node;
    }

    /// Whether the outcome of a call says something about its node. It does not if the call had no choice, because its
    /// inputs never reach other nodes.
    private static boolean isFree(Call<?> call) {
        return call.placement().rules().node().isEmpty()
                && !Chooser.isWorthWaiting(call.placement().strategy());
    }

    private @Nullable FunctionHealth of(Call<?> call) {
        return functions.isEmpty() ? null : functions.get(call.function());
    }

    /// Records that an attempt has failed on a node.
    void failed(SpawnedCall<?> spawned, NodeId where, Failure failure, Destinations destinations) {
        Call<?> call = spawned.call();
        if (!isFree(call) || call.options().idempotencyKey().isPresent()) {
            return; // the failure of a key may be a remembered one
        }
        List<NodeId> others = destinations.others(call, where);
        if (others.isEmpty()) {
            return;
        }
        String text = TaskLog.cut(
                failure instanceof Failure.Threw threw ? threw.thrown().headline() : failure.message(),
                FAILURE_CHARS_MAX);
        functions.compute(call.function(), (_, known) -> {
            FunctionHealth health = known == null ? new FunctionHealth() : known;
            synchronized (health) {
                health.failed(where, spawned.sequence(), text, others, nowMillis());
                if (MissingProgram.isCauseOf(failure)) {
                    health.lacksProgram(where, spawned.sequence(), nowMillis());
                }
            }
            return health;
        });
    }

    /// Whether an exception is the fault of its node and not of its input, and the call has another node left.
    boolean isFaultOfNode(SpawnedCall<?> spawned, NodeId where, Failure failure, Destinations destinations) {
        Call<?> call = spawned.call();
        return failure instanceof Failure.Threw
                && isFree(call)
                && !spawned.hasKey()
                && (MissingProgram.isCauseOf(failure) || avoids(call, where))
                && !spawned.known().history().failedNodes().containsAll(destinations.others(call, where));
    }

    /// Logs an avoidance at once, because it explains a further attempt, and may be over before the next report.
    private boolean avoids(Call<?> call, NodeId where) {
        @Nullable FunctionHealth health = of(call);
        if (health == null) {
            return false;
        }
        Optional<String> reason;
        synchronized (health) {
            reason = Optional.ofNullable(health.avoided().get(where));
        }
        reason.ifPresent(why -> log(where, new Avoidance(node, call.function().name(), why)));
        return reason.isPresent();
    }

    /// Records that a call has succeeded on a node.
    void succeeded(SpawnedCall<?> call, NodeId where) {
        if (call.call().function() instanceof ProcessFunction<?, ?> inChild) {
            warm.succeeded(inChild, where, System.nanoTime());
        }
        @Nullable FunctionHealth health = of(call.call());
        if (health != null) {
            synchronized (health) {
                health.succeeded(where, call.sequence(), call.known().history().failedNodes());
            }
        }
    }

    /// The nodes that a call should not go to now.
    Set<NodeId> skipped(Call<?> call) {
        @Nullable FunctionHealth health = of(call);
        if (health == null || !isFree(call) || call.options().idempotencyKey().isPresent()) {
            return Set.of(); // a key stays with the node that remembers it
        }
        synchronized (health) {
            return health.skipped(nowMillis(), call.function().traits().idempotent());
        }
    }

    /// Whether a node should get no call but its trials, which only the placement of a new attempt chooses.
    boolean isFailing(Call<?> call, NodeId where) {
        @Nullable FunctionHealth health = of(call);
        if (health == null || !isFree(call) || call.options().idempotencyKey().isPresent()) {
            return false;
        }
        synchronized (health) {
            return health.isFailing(where);
        }
    }

    /// Records that a call is sent to a node.
    void placed(Call<?> call, NodeId where) {
        @Nullable FunctionHealth health = of(call);
        if (health != null) {
            synchronized (health) {
                health.placed(where, nowMillis());
            }
        }
    }

    /// Why a node gets fewer calls of a function, if it does.
    Optional<String> reason(Call<?> call, NodeId where) {
        @Nullable FunctionHealth health = of(call);
        if (health == null) {
            return Optional.empty();
        }
        synchronized (health) {
            return health.reason(where);
        }
    }

    /// Forgets the failures of a process that has ended.
    void forget(NodeId gone) {
        for (FunctionHealth health : functions.values()) {
            synchronized (health) {
                health.forget(gone);
            }
        }
    }

    /// Forgets the functions of a unit, whose classes they would keep.
    void forget(Collection<FunctionDescriptor<?, ?>> unloaded) {
        unloaded.forEach(functions::remove);
    }

    // ---- reports

    /// For each avoided node, the number of functions for which it is avoided.
    Map<String, Long> counts() {
        Map<String, Long> counts = new HashMap<>();
        avoided().forEach((avoided, all) -> counts.put(avoided.name(), (long) all.size()));
        return counts;
    }

    /// For which functions this node avoids itself.
    List<Avoidance> ofThisNode() {
        return avoided().getOrDefault(node, List.of());
    }

    private Map<NodeId, List<Avoidance>> avoided() {
        Map<NodeId, List<Avoidance>> all = new HashMap<>();
        functions.forEach((function, health) -> {
            synchronized (health) {
                health.avoided()
                        .forEach((avoided, why) -> all.computeIfAbsent(avoided, _ -> new ArrayList<>())
                                .add(new Avoidance(node, function.name(), why)));
            }
        });
        return all;
    }

    /// Logs changes, and reports to the avoided nodes, because operators can ask those but not clients. Called
    /// periodically.
    void report(Destinations destinations) {
        for (FunctionDescriptor<?, ?> function : functions.keySet()) {
            functions.computeIfPresent(function, (_, health) -> {
                synchronized (health) {
                    return health.expire(nowMillis()) ? null : health;
                }
            });
        }
        Map<NodeId, List<Avoidance>> now = avoided();
        Set<NodeId> concerned = new HashSet<>(reported.keySet());
        concerned.addAll(now.keySet());
        for (NodeId each : concerned) {
            List<Avoidance> current = now.getOrDefault(each, List.of());
            current.forEach(it -> log(each, it));
            if (current.isEmpty()) {
                LOG.info("node {} no longer avoids {}", node, each);
            }
            @Nullable CallerLink link = destinations.linkTo(each);
            if (link != null && link.knows(Features.AVOIDANCE)) {
                link.connection()
                        .send(new AvoidedFrame(current.stream()
                                .collect(Collectors.toMap(
                                        Avoidance::function, Avoidance::reason, (first, _) -> first))));
            }
        }
        logged.removeIf(each -> now.getOrDefault(each.node(), List.of()).stream()
                .noneMatch(it -> it.function().equals(each.function())));
        reported = now;
    }

    private void log(NodeId avoided, Avoidance avoidance) {
        if (logged.add(new Avoided(avoided, avoidance.function()))) {
            LOG.warn(
                    "HYP-PLACE-003 node {} avoids {} for {}: {}. It tries that node again from time to time; look at"
                            + " the log there",
                    node,
                    avoided,
                    avoidance.function(),
                    avoidance.reason());
        }
    }

    private static long nowMillis() {
        return System.nanoTime() / 1_000_000;
    }
}
