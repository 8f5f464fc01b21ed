package dev.hypha.core;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hypha.Call;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.Strategy;
import dev.hypha.core.internal.caller.MoveCause;
import dev.hypha.core.internal.caller.NodeSearch;
import dev.hypha.core.internal.scheduling.Balancer;
import dev.hypha.placement.internal.Chooser;
import dev.hypha.spi.ProcessFunction;
import dev.hypha.transport.Features;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Takes this node's waiting calls back, from here or from other nodes, when a [Balancer] finds room for them. As
/// long as no node has room, they keep their places. Where a method takes a link, null stands for this node.
/// Thread-safe.
final class Balancing {
    /// So many of each kind of the calls that a full node does not want yet can move in one tick.
    private static final int HELD_BACK_MAX = 64;

    private static final MoveCause.Tie[] TIES = MoveCause.Tie.values();

    private final NodeBase node;
    private final Destinations destinations;
    private final NodeHealth health;
    private final Supplier<List<CallerLink>> links;

    @GuardedBy("this")
    private final Balancer<NodeId, SpawnedCall<?>> balancer = new Balancer<>();

    @GuardedBy("this")
    private @Nullable View view;

    /// What decides to which nodes a call may go.
    private record Kind(
            long function, Optional<String> unit, Placement placement, Set<NodeId> failedAt, Set<Object> refusedBy) {}

    Balancing(NodeBase node, Destinations destinations, NodeHealth health, Supplier<List<CallerLink>> links) {
        this.node = node;
        this.destinations = destinations;
        this.health = health;
        this.links = links;
    }

    static boolean mayMove(SpawnedCall<?> call, MoveCause cause) {
        for (MoveCause.Tie each : TIES) {
            if (each.holdsAgainst(cause) && has(call, each)) {
                return false;
            }
        }
        return true;
    }

    private static boolean has(SpawnedCall<?> call, MoveCause.Tie tie) {
        Placement placement = call.call().placement();
        Strategy strategy = placement.strategy();
        return switch (tie) {
            case RESENT -> call.known().history().isResent();
            case SUSPECT -> SuspectCalls.isSuspect(call);
            case REMEMBERED -> call.hasKey() || Chooser.isWorthWaiting(strategy);
            case NAMED_NODE ->
                placement.rules().node().isPresent()
                        || call.known().history().needsWorkerSince().isPresent();
            case FILES -> call.dispatcher.files().keepInPlace(call);
            case DISTRIBUTED_BY_PROGRAM ->
                !(strategy instanceof Strategy.LeastLoaded || strategy instanceof Strategy.Near);
            case PREFERENCES ->
                strategy instanceof Strategy.Near
                        || !placement.rules().preferred().isEmpty();
        };
    }

    private NodeId idOf(@Nullable CallerLink link) {
        return link == null ? node.id() : link.peerId();
    }

    /// Records that a call waits at a node, which is either full or only busy.
    void queued(SpawnedCall<?> spawned, @Nullable CallerLink link, boolean isFull) {
        if (isFull && link != null) {
            link.callee().rooms().filled(spawned.call().placement().rules().resources());
        }
        if (spawned.call().function() instanceof ProcessFunction<?, ?> inChild) {
            health.warm.queued(inChild, idOf(link));
            spawned.extras().search().queued(System.nanoTime());
        }
        if (spawned.call().localityWait().isPresent()) {
            spawned.extras().search().queuedNear(System.nanoTime());
        }
        synchronized (this) {
            balancer.queuedAt(idOf(link), isFull);
        }
        add(spawned, idOf(link), isFull);
    }

    /// Records that its files no longer hold a call. If it still waits, it moves after the calls that have none yet.
    void mayMoveAgain(SpawnedCall<?> spawned) {
        @Nullable NodeId at = placeOf(spawned);
        if (at != null && spawned.waitsInQueue()) {
            add(spawned, at, spawned.target() instanceof CallerLink link && isFullFor(link, spawned));
        }
    }

    private void add(SpawnedCall<?> spawned, NodeId at, boolean isFull) {
        Call<?> call = spawned.call();
        if (!mayMove(spawned, isFull ? MoveCause.FULL_NODE : MoveCause.BUSY_NODE)) {
            return;
        }
        spawned.extras().enterBalancing();
        Kind kind = new Kind(
                call.function().id(),
                call.unit(),
                call.placement(),
                spawned.known().history().failedNodes(),
                spawned.known().search().refusingNodes());
        synchronized (this) {
            if (!spawned.isDone() && at.equals(placeOf(spawned))) {
                balancer.add(spawned, at, kind, spawned.priority(), isFull);
            }
        }
    }

    private @Nullable NodeId placeOf(SpawnedCall<?> call) {
        return switch (call.target()) {
            case null -> null;
            case CallerLink link -> link.peerId();
            default -> node.id();
        };
    }

    /// These would otherwise stay behind calls that cannot move.
    private void addHeldBack(CallerLink link) {
        for (SpawnedCall<?> each : link.outgoing().heldBack(HELD_BACK_MAX)) {
            if (isFullFor(link, each)) {
                add(each, link.peerId(), true);
            }
        }
    }

    private static boolean isFullFor(CallerLink link, SpawnedCall<?> spawned) {
        return link.callee().rooms().isFull(spawned.call().placement().rules().resources());
    }

    /// Whether a node could have a call that waits elsewhere.
    boolean mayTake(Destination other, SpawnedCall<?> spawned) {
        Call<?> call = spawned.call();
        return other.welcomes(call)
                && !other.isHardToReach()
                && !(other.link == null && node.status().isDraining())
                && node.status().fenceRefusal(call.function(), other.link == null) == null
                && !spawned.known()
                        .history()
                        .failedNodes()
                        .contains(other.info().id())
                && !health.isFailing(call, other.info().id());
    }

    /// Takes a waiting call back from a node that has begun to fail such calls, and so would soon fail all that it
    /// has.
    boolean takesBackFromFailing(SpawnedCall<?> call, CallerLink link) {
        return health.isFailing(call.call(), link.peerId())
                && mayMove(call, MoveCause.BUSY_NODE)
                && destinations.all().stream().anyMatch(each -> each.isUsable() && mayTake(each, call))
                && call.takeBack(link);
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
        synchronized (this) {
            balancer.idle(idOf(link));
        }
        moveTo(idOf(link));
    }

    /// Records that a node is no longer full for calls with some resources, and moves calls there.
    void hasRoom(CallerLink link, Map<String, Long> resources) {
        link.callee().rooms().freed(resources);
        moveTo(link.peerId());
    }

    private void moveTo(NodeId to) {
        List<Destination> all = destinations.all();
        List<Balancer.Move<NodeId, SpawnedCall<?>>> moves;
        synchronized (this) {
            moves = balancer.planFor(view(all), to, System.nanoTime());
        }
        moves.forEach(this::move);
    }

    /// Whether calls of this node wait at a node for a processor, or for their function's limit.
    synchronized boolean isBusy(NodeId other) {
        return balancer.isBusy(other);
    }

    synchronized void closed(CallerLink link) {
        balancer.forget(link.peerId());
        view = null;
    }

    /// Moves calls to the nodes that are not busy, such as a new one. Called every tick.
    void tick() {
        if (destinations.isAlone()) {
            return;
        }
        links.get().forEach(this::addHeldBack);
        List<Destination> all = destinations.all();
        List<Balancer.Move<NodeId, SpawnedCall<?>>> moves;
        synchronized (this) {
            moves = balancer.isEmpty() ? List.of() : balancer.plan(view(all), System.nanoTime());
        }
        moves.forEach(this::move);
    }

    /// For a call from a full node, its preferences and its strategy choose among all nodes that have room.
    private void move(Balancer.Move<NodeId, SpawnedCall<?>> move) {
        SpawnedCall<?> call = move.call();
        NodeSearch search = call.extras().search();
        if (!move.fromFull()) {
            search.directTo(move.to());
        } else {
            @Nullable Destination other = destinations.roomFor(call, move.from(), this::isBusy);
            if (other == null) {
                add(call, move.from(), true);
                return;
            }
            if (search.refusingNodes().contains(other.info().id())) { // else it would be placed where it waits
                search.directTo(other.info().id());
            }
        }
        boolean isTaken = switch (call.target()) {
            case CallerLink link -> call.takeBack(link) || link.outgoing().takeBackHeld(call);
            case LocalExecution here -> FailedAttempt.takeBack(here);
            case null, default -> false;
        };
        if (!isTaken) {
            var _ = search.takeDirection();
            stopsWaiting(call);
        }
    }

    @SuppressWarnings("ReferenceEquality") // each change of the nodes makes a new list
    @GuardedBy("this")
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
                if (each.isUsable() && each.info().runsCalls()) {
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

        /// Whether a call is better off with the child that may be starting for it. See [WarmNodes].
        private boolean awaitsChild(Balancer.Move<NodeId, SpawnedCall<?>> move) {
            long now = System.nanoTime();
            return move.call().call().function() instanceof ProcessFunction<?, ?> inChild
                    && load(move.from())
                            <= Math.min(processors(move.from()), inChild.owner().childrenMax())
                    && !health.warm.isWarm(inChild, move.to(), now)
                    && !move.call().known().search().isImpatient(now);
        }

        private static boolean hasWaitedLongEnough(SpawnedCall<?> spawned) {
            return spawned.call()
                    .localityWait()
                    .filter(time -> spawned.known().search().hasWaitedNear(time, System.nanoTime()))
                    .isPresent();
        }

        @Override
        public boolean mayMove(Balancer.Move<NodeId, SpawnedCall<?>> move) {
            SpawnedCall<?> spawned = move.call();

            Call<?> call = spawned.call();
            @Nullable Destination present = workers.get(move.from());
            @Nullable Destination other = workers.get(move.to());
            return other != null
                    && mayTake(other, spawned)
                    && (move.fromFull() || !awaitsChild(move))
                    && !other.isFull(call.placement().rules().resources())
                    && (present == null
                            || Chooser.isAsNear(call.placement().strategy(), present.info(), other.info())
                            || hasWaitedLongEnough(spawned))
                    && (move.fromFull()
                            ? destinations.roomFor(spawned, move.from(), Balancing.this::isBusy) != null
                            : other.link == null || other.link.knows(Features.PROCESSORS));
        }
    }
}
