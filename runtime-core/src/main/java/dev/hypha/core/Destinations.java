package dev.hypha.core;

import dev.hypha.Call;
import dev.hypha.Explanation;
import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.core.internal.caller.ChangeWaits;
import dev.hypha.core.internal.caller.DrainedNodes;
import dev.hypha.core.internal.caller.SpawnExtras;
import dev.hypha.core.internal.code.BoundFunctions;
import dev.hypha.core.internal.code.Unit;
import dev.hypha.core.internal.support.FunctionNames;
import dev.hypha.placement.internal.Chooser;
import dev.hypha.placement.internal.Eligible;
import dev.hypha.placement.internal.NodesView;
import dev.hypha.placement.internal.SpreadCounts;
import dev.hypha.spi.internal.Launcher;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The nodes that can receive calls at present, this one included. Chooses one for each call.
///
/// The nodes that a placement admits are computed once for each change of the nodes, not for each call.
final class Destinations {
    private final NodeBase node;
    private final NodeHealth health;
    private final SuspectCalls suspects;
    private final Supplier<List<Destination>> source;
    private final DrainedNodes drained = new DrainedNodes();
    private final Chooser chooser = new Chooser();
    private final ChangeWaits waits;
    private volatile NodesView<Destination> view;
    private volatile @Nullable UnitView units;

    /// @param source creates the destinations from the present connections
    Destinations(NodeBase node, NodeHealth health, SuspectCalls suspects, Supplier<List<Destination>> source) {
        this.node = node;
        this.health = health;
        this.suspects = suspects;
        this.source = source;
        this.waits = new ChangeWaits(node.timers());
        this.view = NodesView.none(function -> node.functions().get(function) != null);
    }

    /// Chooses where a call goes next.
    Choice choose(SpawnedCall<?> spawned) {
        NodesView<Destination> current = current();
        if (spawned.call().unit().isPresent()) {
            @Nullable
            String version = units(current).active().get(spawned.call().unit().get());
            if (version != null) {
                spawned.runsIn(version); // it keeps that for all attempts
            }
        }
        Call<?> call = spawned.call();
        Set<Object> tried = spawned.known().search().refusingNodes();
        Set<NodeId> failedAt = spawned.known().history().failedNodes();
        NodesView<Destination> remaining = remaining(current, spawned.known());
        @Nullable Destination chosen = movedTo(current, spawned);
        OptionalLong since = spawned.known().history().needsWorkerSince();
        if (since.isPresent() && tried.isEmpty()) {
            List<Destination> young = startedSince(since.getAsLong(), current);
            if (young.isEmpty()) {
                return new Choice.Later(current.number());
            }
            chosen = young.stream()
                    .filter(each -> each.welcomes(call))
                    .min(Comparator.comparingLong(Destination::load))
                    .orElse(chosen);
        }
        if (SuspectCalls.isSuspect(spawned)) {
            @Nullable Destination usual = best(remaining, call, spawned.sequence(), tried, failedAt, null);
            chosen = usual == null ? null : placeApart(remaining, spawned, usual);
            if (usual != null && chosen == null) {
                return new Choice.Apart();
            }
        } else if (chosen == null) {
            chosen = best(remaining, call, spawned.sequence(), tried, failedAt, spawned);
        }
        if (chosen != null) {
            health.placed(call, chosen.info().id());
            return chosen.choice;
        }
        @Nullable Choice operated = operated(call, current, tried);
        if (operated != null) {
            return operated;
        }
        if (current.eligible(call).size() == 0
                && (mayComeLater(current, call) || mayReturn(spawned) || isOutdated(current))) {
            return new Choice.Later(current.number());
        }
        PlacementReasons reasons = new PlacementReasons(current, call);
        @Nullable Failure unable = reasons.unable();
        if (unable != null) {
            return new Choice.Unable(unable);
        }
        return tried.isEmpty() ? new Choice.Nowhere(reasons.unplaced()) : new Choice.AllRefused();
    }

    private static List<Destination> startedSince(long nanos, NodesView<Destination> current) {
        List<NodeId> young = Launcher.current().orElseThrow().workersSince(nanos);
        return current.candidates().stream()
                .filter(each -> each.isUsable() && young.contains(each.info().id()))
                .toList();
    }

    /// A call may come back from a lost or draining node before the view shows that. Suspected nodes must then not
    /// be left out in its favour.
    private static NodesView<Destination> remaining(NodesView<Destination> current, SpawnExtras more) {
        Set<Object> tried = more.search().refusingNodes();
        if (tried.isEmpty()
                || !(more.search().lastRefusal() instanceof Failure.NotStarted)
                || current.candidates().stream().noneMatch(Destination::isLastResort)) {
            return current;
        }
        return current.next(current.candidates().stream()
                .filter(each -> !tried.contains(each.info().id()))
                .toList());
    }

    /// The node for which a call was taken back, if it still takes the call.
    private @Nullable Destination movedTo(NodesView<Destination> current, SpawnedCall<?> spawned) {
        @Nullable NodeId id = spawned.known().search().takeDirection();
        if (id == null) {
            return null;
        }
        @Nullable Destination found = current.find(id);
        return found != null && found.welcomes(spawned.call()) && !health.isFailing(spawned.call(), id) ? found : null;
    }

    /// @param usual the node that the call would get if it were not suspect; one with a key waits for that
    private @Nullable Destination placeApart(
            NodesView<Destination> current, SpawnedCall<?> spawned, Destination usual) {
        Call<?> call = spawned.call();
        SpawnExtras more = spawned.known();
        boolean hasKey = call.options().idempotencyKey().isPresent()
                || Chooser.isWorthWaiting(call.placement().strategy());
        return suspects.place(spawned, occupied -> {
            if (hasKey) {
                return occupied.contains(usual.info().id()) ? null : usual;
            }
            return best(
                    current,
                    call,
                    spawned.sequence(),
                    union(more.search().refusingNodes(), occupied, Set.of()),
                    more.history().failedNodes(),
                    spawned);
        });
    }

    private boolean mayComeLater(NodesView<Destination> current, Call<?> call) {
        return call.unit().isPresent()
                ? units(current).mayChangeSoon()
                : current.mayComeLater(call.placement().rules(), call.function().id());
    }

    /// Whether a call waits for a worker that shuts down gracefully, or has just done so, as it would for a killed one.
    /// Libraries find other nodes themselves, and a call that names its node learns that it was handed back.
    private boolean mayReturn(SpawnedCall<?> spawned) {
        Call<?> call = spawned.call();
        return !call.placement().rejecting()
                && !FunctionNames.isInternal(call.function().name())
                && (spawned.known().search().refusingNodes().isEmpty()
                        || call.placement().rules().node().isEmpty())
                && drained.anyAdmits(call, node.options().placementTimeout());
    }

    /// How much longer a call waits for a node because one that may run it has to end its drain first.
    Duration drainAhead(Call<?> call) {
        return drained.anyAdmits(call, Duration.ZERO) ? node.options().drainTimeout() : Duration.ZERO;
    }

    /// The units that the nodes offer.
    UnitView units() {
        return units(current());
    }

    private UnitView units(NodesView<Destination> current) {
        @Nullable UnitView known = units;
        if (known == null || known.number() != current.number()) {
            known = UnitView.of(current);
            units = known;
        }
        return known;
    }

    /// Chooses a node. It prefers one that is not skipped for its failures, and among those one on which this call
    /// has not failed.
    ///
    /// @param tried the nodes that must not be chosen
    /// @param holder keeps the ticket if the strategy of the call counts calls; null if the call is not sent
    private @Nullable Destination best(
            NodesView<Destination> current,
            Call<?> call,
            long sequence,
            Set<Object> tried,
            Set<NodeId> failedAt,
            SpreadCounts.@Nullable Holder holder) {
        Set<NodeId> skipped = health.skipped(call);
        @Nullable Destination chosen = null;
        if (!failedAt.isEmpty() && !Chooser.isWorthWaiting(call.placement().strategy())) {
            chosen = chooser.choose(current, call, sequence, union(tried, skipped, failedAt), holder);
        }
        if (chosen == null && !skipped.isEmpty()) {
            chosen = chooser.choose(current, call, sequence, union(tried, skipped, Set.of()), holder);
        }
        return chosen != null ? chosen : chooser.choose(current, call, sequence, tried, holder);
    }

    private static Set<Object> union(Set<?> first, Set<?> second, Set<?> third) {
        Set<Object> all = new HashSet<>(first);
        all.addAll(second);
        all.addAll(third);
        return all;
    }

    /// The nodes that may run a call, apart from one.
    List<NodeId> others(Call<?> call, NodeId but) {
        Eligible<Destination> eligible = current().eligible(call);
        return IntStream.range(0, eligible.size())
                .mapToObj(index -> eligible.node(index).id())
                .filter(each -> !each.equals(but))
                .toList();
    }

    /// Finds another node for a waiting call that has room for it, according to the last reports.
    ///
    /// @return null if there is none
    @Nullable
    Destination roomFor(SpawnedCall<?> spawned, NodeId waitsAt, Predicate<NodeId> isBusy) {
        Call<?> call = spawned.call();
        NodesView<Destination> current = current();
        Map<String, Long> resources = call.placement().rules().resources();
        if (!current.hasRoom(resources, waitsAt)) {
            return null;
        }
        @Nullable Destination from = current.find(waitsAt);
        // A node that fails calls always has room.
        Set<Object> excluded = union(
                Set.of(waitsAt), health.skipped(call), spawned.known().history().failedNodes());
        if (!spawned.known().search().expectsSuccessor()) { // else the last of them was only away, and may be back
            excluded.addAll(spawned.known().search().refusingNodes());
        }
        @Nullable Destination other = chooser.choose(current, call, spawned.sequence(), excluded, null);
        while (other != null
                && !other.isFull(resources)
                && isBusy.test(other.info().id())
                && excluded.add(other.info().id())) { // the next one may have a free processor too
            other = chooser.choose(current, call, spawned.sequence(), excluded, null);
        }
        return other != null
                        && !other.isFull(resources)
                        && !isBusy.test(other.info().id())
                        && (from == null || isAsNear(call, from, other))
                ? other
                : null;
    }

    private static boolean isAsNear(Call<?> call, Destination from, Destination to) {
        return Chooser.isAsNear(call.placement().strategy(), from.info(), to.info());
    }

    /// All nodes that can receive calls.
    List<Destination> all() {
        return current().candidates();
    }

    @Nullable
    Destination find(NodeId id) {
        return current().find(id);
    }

    /// The link to a node, if it is connected.
    @Nullable
    CallerLink linkTo(NodeId id) {
        @Nullable Destination found = find(id);
        return found == null ? null : found.link;
    }

    /// The number of the present view, for [#awaitChange].
    long viewNumber() {
        return current().number();
    }

    /// Whether there is no other node.
    boolean isAlone() {
        return view.candidates().size() <= 1;
    }

    /// Allows operators' requests to reach a draining node too, so that operators can see what it still
    /// waits for.
    private @Nullable Choice operated(Call<?> call, NodesView<Destination> current, Set<Object> tried) {
        Optional<NodeId> named = call.placement().rules().node();
        BoundFunctions.@Nullable Entry function =
                node.functions().get(call.function().id());
        if (named.isEmpty() || function == null || !function.isOperation() || tried.contains(named.get())) {
            return null;
        }
        @Nullable Destination candidate = current.find(named.get());
        return candidate != null
                        && candidate.link != null
                        && !candidate.link.isClosed()
                        && candidate.info().state() == NodeInfo.State.DRAINING
                ? candidate.choice
                : null;
    }

    /// The failure of a call that no node accepts.
    Failure unplaced(Call<?> call) {
        return new PlacementReasons(current(), call).unplaced();
    }

    /// Explains where a call would go, and why.
    Explanation explain(Call<?> asked, long sequence) {
        NodesView<Destination> current = current();
        Call<?> own = Unit.keptInOwn(asked);
        Call<?> call = own.unit().isEmpty()
                ? own
                : own.in(units(current).versionOf(own.unit().get()));
        return new PlacementReasons(current, call)
                .explain(best(current, call, sequence, Set.of(), Set.of(), null), each -> health.reason(call, each));
    }

    // ---- changes

    private NodesView<Destination> current() {
        NodesView<Destination> current = view;
        return current.candidates().isEmpty() ? rebuilt() : current;
    }

    private synchronized NodesView<Destination> rebuilt() {
        NodesView<Destination> fresh = view.next(source.get());
        drained.update(
                fresh.candidates().stream()
                        .map(each -> new DrainedNodes.Worker(each.info(), each.abilities))
                        .toList(),
                node.options().placementTimeout());
        view = fresh;
        return fresh;
    }

    /// A node that drains in an old view may be back, and is then no longer among the drained ones.
    private synchronized boolean isOutdated(NodesView<Destination> seen) {
        return view.number() != seen.number();
    }

    /// Updates the view after a change of the nodes, and lets the calls that wait for a node try again.
    void changed() {
        var _ = rebuilt();
        lookAgain();
    }

    /// Lets the calls that wait for a node try again.
    void lookAgain() {
        waits.wakeAll();
    }

    /// Wakes a pending call when the nodes have changed since a view was read, or after a timeout.
    void awaitChange(SpawnedCall<?> call, long seen, long timeoutNanos) {
        waits.add(call, call::wake, timeoutNanos);
        if (view.number() != seen || call.isDone()) {
            waits.wake(call); // that happened before the call was in the line
        }
    }

    /// Forgets a call that has ended, if it waited.
    void forget(SpawnedCall<?> call) {
        waits.remove(call);
    }

    /// Runs an action at the next change of the nodes, or after a timeout.
    void whenChanged(Runnable action, long timeoutNanos) {
        waits.add(new Object(), action, timeoutNanos);
    }
}
