package dev.hypha.core;

import dev.hypha.Call;
import dev.hypha.core.internal.caller.ScopeInputs;
import dev.hypha.core.internal.frames.UnsentFrame;
import dev.hypha.transport.Features;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Tells workers how many calls wait at this node for room there. Only a worker knows how long a function computes, and
/// autoscalers read the metrics of workers. Used by the thread of the timers.
final class UnsentCalls {
    private static final int TICKS_PER_REPORT = 50;
    /// Of more pending calls, this many stand for all.
    private static final int SAMPLE = 1_000;

    private final Executions executions;
    private final Peers peers;
    private final PendingCalls pending;
    private final ScopeInputs inputs = new ScopeInputs();
    private Map<CallerLink, Map<Long, Long>> reportedShares = Map.of();
    private volatile Map<Long, Long> ownShare = Map.of();
    private int ticksSinceReport;

    UnsentCalls(Executions executions, Peers peers, PendingCalls pending) {
        this.executions = executions;
        this.peers = peers;
        this.pending = pending;
    }

    ScopeInputs inputs() {
        return inputs;
    }

    /// The estimated processor time of the calls that wait for this node, here and at their callers. For any thread.
    Duration waitingWork() {
        Map<Long, Long> atCallers = new HashMap<>(ownShare);
        executions
                .unsent()
                .forEach(report -> report.forEach((function, calls) -> atCallers.merge(function, calls, Long::sum)));
        // Each number is taken once, although two versions of a unit may have the function.
        ToLongFunction<Execution> take = call ->
                Objects.requireNonNullElse(atCallers.remove(call.function().id()), 0L);
        return Duration.ofNanos(executions.queue().read(it -> it.waitingWork(System.nanoTime(), take)));
    }

    void tick() {
        if (++ticksSinceReport < TICKS_PER_REPORT) {
            return;
        }
        ticksSinceReport = 0;
        Shares shares = new Shares();
        peers.links()
                .filter(link -> link.isUsable() && link.knows(Features.UNSENT))
                .forEach(link -> link.outgoing().countUnwritten((call, count) -> shares.add(link, call, count)));
        inputs.count(shares::spread);
        countRejected(shares);

        shares.byLink.forEach((link, calls) -> link.connection().send(new UnsentFrame(calls)));
        reportedShares.keySet().stream()
                .filter(link -> !shares.byLink.containsKey(link))
                .forEach(link -> link.connection().send(new UnsentFrame(Map.of())));
        reportedShares = shares.byLink;
        ownShare = shares.own;
    }

    /// Counts the calls for whose arguments no worker had room. Other pending calls wait for a time or a kind of node.
    private void countRejected(Shares shares) {
        Set<SpawnedCall<?>> calls = pending.all();
        double scale = Math.max(1, (double) calls.size() / SAMPLE);
        calls.stream()
                .limit(SAMPLE)
                .filter(each -> each.known().waits().capacityWaits() > 0)
                .collect(Collectors.groupingBy(each -> each.call().function().id()))
                .forEach((_, same) -> shares.spread(same.getFirst().call(), Math.round(scale * same.size())));
    }

    /// The numbers of calls for each worker, by the ids of their functions.
    private final class Shares {
        private final Map<CallerLink, Map<Long, Long>> byLink = new LinkedHashMap<>();
        private final Map<Long, Long> own = new HashMap<>();

        void add(@Nullable CallerLink link, Call<?> call, long count) {
            if (count > 0) {
                Map<Long, Long> share = link == null ? own : byLink.computeIfAbsent(link, _ -> new HashMap<>());
                share.merge(call.function().id(), count, Long::sum);
            }
        }

        /// Divides calls evenly between the workers that may run them.
        void spread(Call<?> call, long count) {
            List<Destination> workers = peers.routing().destinations().all().stream()
                    .filter(each -> each.isUsable() && each.info().runsCalls() && each.welcomes(call))
                    .filter(each -> each.link == null || each.link.knows(Features.UNSENT))
                    .toList();
            for (int i = 0; i < workers.size(); i++) {
                add(workers.get(i).link, call, (count + i) / workers.size());
            }
        }
    }
}
