package dev.hypha.core;

import dev.hypha.NodeId;
import dev.hypha.core.internal.caller.Rooms;
import dev.hypha.placement.internal.Chooser;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Takes calls of this node back when another node has room for them, while they wait for a slot or for resources,
/// here or on other nodes.
///
/// A waiting call has not started, and does not start without the consent of this node, so it may move to another
/// node. As long as no node has room, it stays where it is and keeps its place in the queue.
final class Moves {
    /// A search ends after this number of calls that no other node accepts.
    private static final int FAILURES_MAX = 64;
    /// A search skips at most this number of waiting calls of other nodes.
    private static final int OTHERS_MAX = 10_000;

    /// A search looks at this number of calls that wait for resources. The next search follows within a tick.
    private static final int RESERVING_MAX = 1_024;

    private final NodeId node;
    private final Executions executions;
    private final Destinations destinations;

    /// All links, as calls also wait on one that a renewal has replaced.
    private final Supplier<List<CallerLink>> links;

    private final Rooms here = new Rooms(true);
    private final AtomicBoolean looking = new AtomicBoolean();

    Moves(NodeId node, Executions executions, Destinations destinations, Supplier<List<CallerLink>> links) {
        this.links = links;
        this.node = node;
        this.executions = executions;
        this.destinations = destinations;
    }

    /// Records that a call has to wait at another node, and moves it if possible. Called on the event loop.
    void queuedThere(SpawnedCall<?> call, CallerLink link) {
        link.callee().rooms().of(call.call().placement().rules().resources()).filled(nowMillis());
        boolean unusedMoved = move(call, link);
    }

    /// Called periodically. Starts a search if calls may be waiting while a node has room.
    void turn() {
        if (destinations.isAlone()) {
            return;
        }
        long now = nowMillis();
        here.turn(now);
        boolean queue = executions.gate().queued() > 0;
        boolean full = queue || executions.reservations().queued() > 0;
        boolean room = !queue;
        for (CallerLink link : links.get()) {
            link.callee().rooms().turn(now);
            full |= link.callee().rooms().isAnyFull();
            room |= !link.isRetired() && !link.callee().rooms().isAllFull();
        }
        if (full && room) {
            lookSoon();
        }
    }

    /// Starts a search for calls that can move, unless one is running.
    void lookSoon() {
        if (looking.compareAndSet(false, true)) {
            Thread.startVirtualThread(() -> {
                try {
                    look();
                } finally {
                    looking.set(false);
                }
            });
        }
    }

    private void look() {
        for (CallerLink link : links.get()) {
            if (link.callee().rooms().isAnyFull()) {
                Patience patience = new Patience(FAILURES_MAX);
                boolean unusedAll = link.outgoing()
                        .calls()
                        .look(call -> !call.isQueuedThere() || move(call, link) || patience.lasts());
                lookAtHeldBack(link);
            }
        }
        Patience patience = new Patience(FAILURES_MAX);
        Patience others = new Patience(OTHERS_MAX);
        executions
                .gate()
                .look(waiting ->
                        waiting instanceof LocalExecution own ? move(own) || patience.lasts() : others.lasts());
        lookAtReserving();
    }

    /// These would otherwise stay behind calls that cannot move.
    private void lookAtHeldBack(CallerLink link) {
        for (SpawnedCall<?> call : link.outgoing().heldBack(FAILURES_MAX)) {
            if (mayMove(call) && takesOne(call, destinations.roomFor(call, link.peerId()))) {
                link.outgoing().takeBackHeld(call);
            }
        }
    }

    private void lookAtReserving() {
        Patience patience = new Patience(FAILURES_MAX);
        for (Execution waiting : executions.reservations().waiting(RESERVING_MAX)) {
            if (waiting instanceof LocalExecution own && !move(own) && !patience.lasts()) {
                return;
            }
        }
    }

    /// Ends a search after a number of unsuccessful attempts.
    private static final class Patience {
        private int left;

        Patience(int most) {
            left = most;
        }

        boolean lasts() {
            left--;
            return left > 0;
        }
    }

    private boolean move(SpawnedCall<?> call, CallerLink link) {
        return mayMove(call) && takesOne(call, destinations.roomFor(call, link.peerId())) && call.takeBack(link);
    }

    private boolean move(LocalExecution waiting) {
        SpawnedCall<?> call = waiting.spawned();
        return mayMove(call) && takesOne(call, destinations.roomFor(call, node)) && FailedAttempt.takeBack(waiting);
    }

    /// Whether a call may leave the node where it waits. It stays if that node may remember something for its
    /// idempotency key or affinity, which is worth the wait, or if its placement allows only that node. It also
    /// stays if it may have run there, or is kept apart from others.
    static boolean mayMove(SpawnedCall<?> call) {
        return !call.known().history().isResent()
                && !SuspectCalls.isSuspect(call)
                && call.call().options().idempotencyKey().isEmpty()
                && !Chooser.isWorthWaiting(call.call().placement().strategy())
                && call.call().placement().rules().node().isEmpty();
    }

    private boolean takesOne(SpawnedCall<?> call, @Nullable Destination other) {
        if (other == null) {
            return false;
        }
        Rooms rooms = other.link == null ? here : other.link.callee().rooms();
        if (!rooms.of(call.call().placement().rules().resources()).take()) {
            return false;
        }
        if (call.known()
                .search()
                .refusingNodes()
                .contains(other.info().id())) { // else it would be placed where it waits, again and again
            call.extras().search().directTo(other.info().id());
        }
        return true;
    }

    private static long nowMillis() {
        return System.nanoTime() / 1_000_000;
    }
}
