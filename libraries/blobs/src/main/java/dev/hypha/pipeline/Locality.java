package dev.hypha.pipeline;

import dev.hypha.Call;
import dev.hypha.DistributedRuntime;
import dev.hypha.Explanation;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.Strategy;
import dev.hypha.spi.FunctionDescriptor;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Chooses the workers for the calls of one step: where most of their input is, and so that each worker has its share
/// of the kept objects.
final class Locality {
    /// What a fetch is assumed to achieve.
    private static final long BYTES_PER_SECOND = 200 << 20;

    /// A call that waits for a processor this much longer than a fetch takes goes to an idle worker. Spark waits as
    /// long.
    static final Duration WAIT_MIN = Duration.ofSeconds(3);

    /// Half of what the codec can encode, as the size is an estimate.
    private static final long MOVABLE_BYTES_MAX = 128 << 20;

    private static final Duration WORKERS_KEPT = Duration.ofMillis(500);

    /// What lasts from step to step.
    static final class Moves {
        private final Duration waitMin;
        private long suspendedUntilNanos = System.nanoTime();
        private Duration suspension = Duration.ofSeconds(1);

        /// Since when each step has found a worker with more than its share.
        private OptionalLong unevenSinceNanos = OptionalLong.empty();

        Moves(Duration waitMin) {
            this.waitMin = waitMin;
        }

        private boolean arePossible() {
            return System.nanoTime() - suspendedUntilNanos >= 0;
        }

        /// Records that a worker could not reach another. That may pass, as with a new one, or last for the whole job.
        void suspend() {
            if (arePossible()) {
                suspendedUntilNanos = System.nanoTime() + suspension.toNanos();
                suspension = suspension.multipliedBy(4);
            }
        }
    }

    private record Kind(FunctionDescriptor<?, ?> function, Placement placement) {}

    private record Admitted(Map<NodeId, Integer> processors, long atNanos, long counts) {}

    private final DistributedRuntime runtime;
    private final Holders holders;
    private final Moves moves;
    private final Map<Kind, Admitted> admitted = new HashMap<>();

    /// For each step, how many of its objects each worker has or is about to get.
    private final Map<Long, Map<NodeId, Integer>> shares = new HashMap<>();

    private final Map<NodeId, Integer> totals = new HashMap<>();
    private final Set<Value> read = new HashSet<>();
    private long counts = -1;
    private boolean isUneven;

    Locality(DistributedRuntime runtime, Holders holders, Moves moves) {
        this.runtime = runtime;
        this.holders = holders;
        this.moves = moves;
    }

    /// Gives a call its worker, unless the program has chosen one or a strategy.
    Call<Object> place(Call<Object> call, Recipe recipe) {
        List<Value> objects = recipe.sources().stream()
                .flatMap(each -> each instanceof Value value && !value.isBuckets() ? Stream.of(value) : Stream.empty())
                .toList();
        Placement placement = call.placement();
        if ((objects.isEmpty() && !recipe.makesObjects())
                || placement.rules().node().isPresent()
                || !placement.strategy().equals(Strategy.LEAST_LOADED)) {
            return call;
        }
        Map<NodeId, Integer> workers = workersFor(call);
        if (workers.isEmpty()) {
            return call;
        }
        countShares();
        objects.forEach(each -> noteUse(each, workers.size()));
        boolean mayMove = moves.arePossible();
        List<Value> local =
                objects.stream().filter(each -> !each.isCommon || !mayMove).toList();
        if (local.isEmpty()) {
            return recipe.makesObjects()
                    ? near(call, withFewest(recipe.step, workers)).localityWait(moves.waitMin)
                    : call;
        }
        long bytes = local.stream().mapToLong(each -> each.location.bytes()).sum();
        Value main = mainOf(local);
        if (!mayMove || !local.stream().allMatch(Locality::isMovable)) {
            return near(call, main.location.holders().getFirst());
        }
        Duration fetch = Duration.ofSeconds(bytes).dividedBy(BYTES_PER_SECOND);
        NodeId home = homeOf(main, workers, fetch);
        local.forEach(each -> move(each, home));
        return near(call, home).localityWait(moves.waitMin.plus(fetch));
    }

    private static Call<Object> near(Call<Object> call, NodeId worker) {
        return call.on(call.placement().by(Strategy.near(worker.name())));
    }

    private static boolean isMovable(Value value) {
        return value.location.bytes() <= MOVABLE_BYTES_MAX;
    }

    /// The processors of the workers that may run a call.
    private Map<NodeId, Integer> workersFor(Call<?> call) {
        Kind kind = new Kind(call.function(), call.placement());
        @Nullable Admitted known = admitted.get(kind);
        long now = System.nanoTime();
        if (known == null || known.counts != holders.counts() || now - known.atNanos > WORKERS_KEPT.toNanos()) {
            Set<NodeId> names = runtime.explain(call).verdicts().stream()
                    .filter(Explanation.Verdict::admitted)
                    .map(Explanation.Verdict::node)
                    .collect(Collectors.toSet());
            Map<NodeId, Integer> processors = new TreeMap<>();
            holders.activeWorkers().stream()
                    .filter(each -> names.contains(each.id()))
                    .forEach(each -> processors.put(each.id(), Holders.processorsOf(each)));
            known = new Admitted(processors, now, holders.counts());
            admitted.put(kind, known);
        }
        return known.processors;
    }

    private void countShares() {
        if (counts != holders.counts()) {
            counts = holders.counts();
            shares.clear();
            totals.clear();
            holders.values().stream()
                    .filter(each -> each.isStored && !each.isBuckets())
                    .forEach(each -> count(each.step, each.home, 1));
        }
    }

    private void count(long step, NodeId worker, int change) {
        shareOf(step).merge(worker, change, Integer::sum);
        totals.merge(worker, change, Integer::sum);
    }

    private Map<NodeId, Integer> shareOf(long step) {
        return shares.computeIfAbsent(step, _ -> new HashMap<>());
    }

    /// Objects that are too few to keep all workers busy go to each worker, if several calls of a step read them.
    private void noteUse(Value object, int workers) {
        if (!read.add(object) && !object.isCommon && isMovable(object)) {
            object.isCommon = shareOf(object.step).values().stream()
                            .mapToInt(Integer::intValue)
                            .sum()
                    < workers;
        }
    }

    /// The largest object on the worker that has the most bytes.
    private static Value mainOf(List<Value> objects) {
        Map<NodeId, Long> bytes = new HashMap<>();
        objects.forEach(each -> bytes.merge(each.home, each.location.bytes(), Long::sum));
        return Collections.max(
                objects,
                Comparator.<Value, Boolean>comparing(each -> !isMovable(each))
                        .thenComparingLong(each -> bytes.getOrDefault(each.home, 0L))
                        .thenComparingLong(each -> each.location.bytes()));
    }

    /// Chooses the worker for a new object of a step, and counts that there.
    private NodeId withFewest(long step, Map<NodeId, Integer> workers) {
        NodeId chosen = leastLoaded(step, workers);
        count(step, chosen, 1);
        return chosen;
    }

    private NodeId leastLoaded(long step, Map<NodeId, Integer> workers) {
        Map<NodeId, Integer> share = shareOf(step);
        return Collections.min(
                        workers.entrySet(),
                        Comparator.<Map.Entry<NodeId, Integer>>comparingDouble(
                                        each -> (share.getOrDefault(each.getKey(), 0) + 1.0) / each.getValue())
                                .thenComparingInt(each -> totals.getOrDefault(each.getKey(), 0)))
                .getKey();
    }

    /// Another worker gets the object if its own would need fewer turns of its processors without it, and that has been
    /// so for as long as a fetch takes.
    private NodeId homeOf(Value object, Map<NodeId, Integer> workers, Duration fetch) {
        NodeId other = leastLoaded(object.step, workers);
        if (!workers.containsKey(object.home)) {
            return object.location.holders().stream()
                    .filter(workers::containsKey)
                    .findFirst()
                    .orElse(other);
        }
        Map<NodeId, Integer> share = shareOf(object.step);
        if (Math.ceilDiv(share.getOrDefault(object.home, 0), workers.getOrDefault(object.home, 1))
                <= Math.ceilDiv(share.getOrDefault(other, 0) + 1, workers.getOrDefault(other, 1))) {
            return object.home;
        }
        isUneven = true;
        long now = System.nanoTime();
        moves.unevenSinceNanos = OptionalLong.of(moves.unevenSinceNanos.orElse(now));
        return now - moves.unevenSinceNanos.getAsLong() > fetch.toNanos() ? other : object.home;
    }

    private void move(Value object, NodeId home) {
        count(object.step, object.home, -1);
        count(object.step, home, 1);
        object.home = home;
    }

    void endStep() {
        if (!isUneven && !read.isEmpty()) {
            moves.unevenSinceNanos = OptionalLong.empty();
        }
    }
}
