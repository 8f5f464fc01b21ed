package dev.hypha.core;

import dev.hypha.Call;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.Strategy;
import dev.hypha.core.internal.scheduling.Balancer;
import dev.hypha.placement.internal.Chooser;
import dev.hypha.transport.Features;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Moves this node's calls that wait for a processor, here or on other nodes, as a [Balancer] decides. [Moves] does the
/// same for slots and resources. Where a method takes a link, null stands for this node. Thread-safe.
final class Balancing {
    private final NodeParts node;
    private final Balancer<NodeId, SpawnedCall<?>> balancer = new Balancer<>();
    private @Nullable View view;

    /// What decides to which nodes a call may go.
    private record Kind(long function, Optional<String> unit, Placement placement, Set<NodeId> failedAt) {}

    Balancing(NodeParts node) {
        this.node = node;
    }

    private NodeId idOf(@Nullable CallerLink link) {
        return link == null ? node.id() : link.peerId();
    }

    /// Records that a call waits for a processor.
    void queued(SpawnedCall<?> spawned, @Nullable CallerLink link) {
        Call<?> call = spawned.call();
        boolean mayMove =
                Moves.mayMove(spawned) && isChosenByLoad(call.placement().strategy());
        if (mayMove) {
            spawned.extras().enterBalancing();
        }
        synchronized (this) {
            balancer.busy(idOf(link));
            if (mayMove && !spawned.isDone()) {
                Kind kind = new Kind(
                        call.function().id(),
                        call.unit(),
                        call.placement(),
                        spawned.known().history().failedNodes());
                balancer.add(spawned, idOf(link), kind, spawned.priority());
            }
        }
    }

    /// With any other strategy, the program has decided how many calls each node gets.
    private static boolean isChosenByLoad(Strategy strategy) {
        return strategy instanceof Strategy.LeastLoaded || strategy instanceof Strategy.Near;
    }

    /// Records that a call starts, or that its attempt has ended.
    void stopsWaiting(SpawnedCall<?> call) {
        if (call.known().isBalanced()) {
            synchronized (this) {
                balancer.remove(call);
            }
        }
    }

    /// Records that a node has an idle processor, and moves calls there.
    void idle(@Nullable CallerLink link) {
        List<Destination> all = node.peers().destinations().all();
        List<Balancer.Move<NodeId, SpawnedCall<?>>> moves;
        synchronized (this) {
            balancer.idle(idOf(link));
            moves = balancer.planFor(view(all), idOf(link), System.nanoTime());
        }
        moves.forEach(this::move);
    }

    /// Whether calls of this node wait for a processor at a node.
    synchronized boolean isBusy(NodeId other) {
        return balancer.isBusy(other);
    }

    synchronized void closed(CallerLink link) {
        balancer.forget(link.peerId());
        view = null;
    }

    /// Moves calls to the nodes that are not busy, such as a new one. Called every tick.
    void tick() {
        if (node.peers().destinations().isAlone()) {
            return;
        }
        List<Destination> all = node.peers().destinations().all();
        List<Balancer.Move<NodeId, SpawnedCall<?>>> moves;
        synchronized (this) {
            moves = balancer.isEmpty() ? List.of() : balancer.plan(view(all), System.nanoTime());
        }
        moves.forEach(this::move);
    }

    private void move(Balancer.Move<NodeId, SpawnedCall<?>> move) {
        SpawnedCall<?> call = move.call();
        call.extras().search().directTo(move.to());
        boolean isTaken = switch (call.target()) {
            case CallerLink link -> call.takeBack(link);
            case LocalExecution here -> FailedAttempt.takeBack(here);
            case null, default -> false;
        };
        if (!isTaken) {
            var _ = call.extras().search().takeDirection();
        }
    }

    @SuppressWarnings("ReferenceEquality") // each change of the nodes makes a new list
    private View view(List<Destination> all) {
        @Nullable View known = view;
        if (known == null || known.source != all) {
            known = new View(all);
            view = known;
        }
        return known;
    }

    private final class View implements Balancer.Nodes<NodeId, SpawnedCall<?>> {
        private final List<Destination> source;
        private final Map<NodeId, Destination> workers = new LinkedHashMap<>();

        View(List<Destination> source) {
            this.source = source;
            for (Destination each : source) {
                if (each.isUsable()
                        && each.info().runsCalls()
                        && (each.link == null || each.link.knows(Features.PROCESSORS))) {
                    workers.put(each.info().id(), each);
                }
            }
        }

        @Override
        public Collection<NodeId> all() {
            return workers.keySet();
        }

        @Override
        public int processors(NodeId id) {
            @Nullable Destination worker = workers.get(id);
            return worker == null ? 1 : Math.max(1, worker.processors());
        }

        @Override
        public long load(NodeId id) {
            @Nullable Destination worker = workers.get(id);
            return worker == null ? 0 : worker.load();
        }

        @Override
        public boolean mayMove(SpawnedCall<?> spawned, NodeId from, NodeId to) {
            Call<?> call = spawned.call();
            @Nullable Destination present = workers.get(from);
            @Nullable Destination other = workers.get(to);
            return other != null
                    && other.welcomes(call)
                    && !other.isFull(call.placement().rules().resources())
                    && !(other.link == null && node.departure().isDraining())
                    && node.fencing().refusal(call.function(), other.link == null) == null
                    && !spawned.known().history().failedNodes().contains(to)
                    && !node.health().skipped(call).contains(to)
                    && (present == null || Chooser.isAsNear(call.placement().strategy(), present.info(), other.info()));
        }
    }
}
