package dev.hypha.core;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hypha.Call;
import dev.hypha.NodeId;
import dev.hypha.core.internal.caller.Handle;
import dev.hypha.core.internal.caller.RunTimes;
import dev.hypha.core.internal.caller.Scope;
import dev.hypha.core.internal.caller.StartRate;
import dev.hypha.core.internal.support.TimeLimit;
import dev.hypha.placement.internal.Chooser;
import dev.hypha.spi.NeedResources;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/// Spawns the calls of a scope that speculates, and decides which of them get a copy, and where. It looks at them
/// periodically, on one thread at a time, as long as there are any. Thread safe.
final class Speculation<R> implements Scope.Spawner<R> {
    private static final long PERIOD_MILLIS = 50;

    /// A node is avoided if it has had more than so many times as many slow calls as another one.
    private static final int SLOW_CALLS_RATIO_MAX = 2;

    private final Dispatcher dispatcher;
    private final Routing routing;

    @GuardedBy("this")
    private final Set<SpeculativeCall<R>> unfinished = new LinkedHashSet<>();

    @GuardedBy("this")
    private final Map<Long, RunTimes> timesByFunction = new HashMap<>();

    @GuardedBy("this")
    private boolean isLooking;

    /// For each node, how many of its calls were chosen for a copy. Used only by the thread that looks.
    private final Map<NodeId, Integer> copiedFrom = new HashMap<>();

    Speculation(Dispatcher dispatcher) {
        this.dispatcher = dispatcher;
        this.routing = dispatcher.routing();
    }

    @Override
    public Handle<R> spawn(Call<R> call, TimeLimit limit, @Nullable StartRate rate) {
        // The deployment of a unit may declare it too, which is known only when the call is placed.
        if (!call.function().traits().idempotent() && call.unit().isEmpty()) {
            throw new IllegalArgumentException("a scope that speculates may run a call twice, but "
                    + call.function().name()
                    + " is not idempotent; declare it with idempotent = true, or spawn it in another scope");
        }
        dispatcher.checkSpawn();
        SpawnedCall<R> original = new SpawnedCall<>(
                dispatcher.node().units().routed(call),
                dispatcher,
                dispatcher.open().nextNumber(),
                Execution.currentOrNull(),
                false);
        SpeculativeCall<R> spawned = new SpeculativeCall<>(original, rate, this);
        add(spawned);
        spawned.spawn(limit);
        return spawned;
    }

    private synchronized void add(SpeculativeCall<R> call) {
        unfinished.add(call);
        if (!isLooking) {
            lookLater();
        }
    }

    synchronized void succeeded(SpawnedCall<R> winner) {
        timesByFunction
                .computeIfAbsent(winner.call().function().id(), _ -> new RunTimes())
                .add(winner.nanosSinceStart());
    }

    synchronized void ended(SpeculativeCall<R> call) {
        unfinished.remove(call);
    }

    /// Not on the thread of the timers, because a copy needs the codec, and may wait for its connection.
    private synchronized void lookLater() {
        isLooking = !unfinished.isEmpty();
        if (isLooking) {
            var unusedTimer =
                    dispatcher.node().timers().afterMillis(PERIOD_MILLIS, () -> Thread.startVirtualThread(this::look));
        }
    }

    private void look() {
        try {
            copy(slowCalls());
        } finally {
            lookLater();
        }
    }

    /// The slow calls with their nodes, oldest first. There are none while another call waits, unless it waits at
    /// one of these nodes: that call moves without a copy if it can, and else may wait for just these calls.
    private Map<SpeculativeCall<R>, NodeId> slowCalls() {
        List<SpeculativeCall<R>> calls;
        Map<Long, Long> slowNanos = new HashMap<>();
        synchronized (this) {
            calls = List.copyOf(unfinished);
            timesByFunction.forEach((function, times) -> slowNanos.put(function, times.slowNanos()));
        }
        Map<SpeculativeCall<R>, NodeId> slow = new LinkedHashMap<>();
        Set<NodeId> withWaitingCalls = new HashSet<>();
        for (SpeculativeCall<R> each : calls) {
            @Nullable NodeId node = each.node();
            if (each.hasUnplacedCopy() || (node == null && each.waitsToStart())) {
                return Map.of();
            } else if (node == null) {
                continue; // only its copy runs
            }
            if (each.original.waitsToStart()) {
                withWaitingCalls.add(node);
            } else if (each.original.nanosSinceStart()
                    > slowNanos.getOrDefault(each.call().function().id(), Long.MAX_VALUE)) {
                slow.put(each, node);
            }
        }
        return slow.values().containsAll(withWaitingCalls) ? slow : Map.of();
    }

    private void copy(Map<SpeculativeCall<R>, NodeId> slow) {
        List<SpeculativeCall<R>> candidates =
                slow.keySet().stream().filter(SpeculativeCall::mayBeCopied).toList();
        Map<NodeId, Integer> slowCounts = new HashMap<>(copiedFrom);
        candidates.forEach(each -> slowCounts.merge(Objects.requireNonNull(slow.get(each)), 1, Integer::sum));
        for (SpeculativeCall<R> each : candidates) {
            NodeId from = Objects.requireNonNull(slow.get(each));
            idleWorker(each.original, from, slowCounts).ifPresent(idle -> {
                copiedFrom.merge(from, 1, Integer::sum);
                each.spawnCopy(from, idle.info().id());
            });
            if (each.hasUnplacedCopy()) {
                return;
            }
        }
    }

    /// A call has only one copy, so it rather waits for a good worker than takes another slow one.
    private Optional<Destination> idleWorker(SpawnedCall<R> slow, NodeId from, Map<NodeId, Integer> slowCounts) {
        List<Destination> others = otherWorkers(slow, from);
        ToIntFunction<Destination> slowCount =
                each -> slowCounts.getOrDefault(each.info().id(), 0);
        int fewest = others.stream().mapToInt(slowCount).min().orElse(0);
        return others.stream()
                .filter(each ->
                        slowCount.applyAsInt(each) <= SLOW_CALLS_RATIO_MAX * fewest && isIdle(each, slow.call()))
                .min(Comparator.comparingLong(Destination::load));
    }

    private List<Destination> otherWorkers(SpawnedCall<R> slow, NodeId from) {
        Call<R> call = slow.call();
        Set<NodeId> excluded = new HashSet<>(routing.health().skipped(call));
        excluded.add(from);
        @Nullable Destination present = routing.destinations().find(from);
        return routing.destinations().all().stream()
                .filter(each -> each.info().runsCalls()
                        && !excluded.contains(each.info().id())
                        && !each.isHardToReach()
                        && each.welcomes(call))
                .filter(each ->
                        present == null || Chooser.isAsNear(call.placement().strategy(), present.info(), each.info()))
                .toList();
    }

    private boolean isIdle(Destination worker, Call<R> call) {
        Map<String, Long> needs = call.placement().rules().resources();
        return worker.load()
                        < Math.max(
                                1, worker.processors() / Math.max(1, needs.getOrDefault(NeedResources.PROCESSORS, 1L)))
                && !worker.isFull(needs)
                && !routing.balancing().isBusy(worker.info().id());
    }
}
