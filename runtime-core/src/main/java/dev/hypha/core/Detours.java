package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.core.internal.caller.HeldBack;
import dev.hypha.core.internal.caller.MoveCause;
import dev.hypha.core.internal.caller.RetryDecision;
import dev.hypha.transport.internal.ManagedConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Leads calls around a connection that is slow or interrupted. The timers look, and the connection's event loop acts.
///
/// | the connection | its calls |
/// |---|---|
/// | needs seconds for its unwritten calls | go to nodes that are easier to reach, except the next ones |
/// | is interrupted | end as without a grace, if they are cancelled or past their deadline |
/// | leads to an [absent][LinkBreak] node | go to a node that answers, if they wait or have a retry |
final class Detours {
    private static final int TICKS_PER_LOOK = 5;

    /// A connection lags if it needs longer for its unwritten calls. It then keeps those of half this time.
    private static final Duration LAG = Duration.ofSeconds(1);

    /// Each call that moves takes a thread for a moment.
    private static final int MOVES_PER_NODE_MAX = 1_024;

    /// After a shorter interruption, the callee itself confirms a cancellation.
    private static final Duration CANCEL_PATIENCE = Duration.ofSeconds(1);

    /// When this node's own network returns, its connections resume within this time of each other. The first must
    /// not repeat the running calls of the others.
    private static final Duration SETTLING = Duration.ofSeconds(6);

    private final Destinations destinations;
    private final Balancing balancing;
    private final Supplier<List<CallerLink>> links;
    private int ticks;

    Detours(Destinations destinations, Balancing balancing, Supplier<List<CallerLink>> links) {
        this.destinations = destinations;
        this.balancing = balancing;
        this.links = links;
    }

    void tick() {
        if (++ticks % TICKS_PER_LOOK != 0) {
            return;
        }
        List<CallerLink> all = links.get();
        for (CallerLink each : all) {
            each.interruption().look();
            each.lags(connectionOf(each).spareBytes(LAG) < 0);
        }
        for (CallerLink each : all) {
            if (each.interruption().isAbsent() || each.interruption().hasLasted(CANCEL_PATIENCE)) {
                connectionOf(each).onLoop(() -> leaveInterrupted(each));
            } else if (each.lags()) {
                leaveSlow(each);
            }
        }
    }

    private static ManagedConnection connectionOf(CallerLink link) {
        return ManagedConnection.of(link.connection());
    }

    private Stream<Destination> reachableApartFrom(CallerLink link) {
        return destinations.all().stream()
                .filter(each -> each.isUsable() && each.info().runsCalls() && !each.isHardToReach())
                .filter(each -> !each.info().id().equals(link.peerId()));
    }

    // ---- a slow connection

    /// What a node can take in one look. Its own counts show the moved calls only later.
    private static final class Room {
        final Destination node;
        long bytes;
        long load;
        int moves;

        Room(Destination node) {
            this.node = node;
            this.bytes = node.link != null
                    ? Math.min(
                            node.link.outgoing().roomBytes(),
                            connectionOf(node.link).spareBytes(LAG))
                    : node.isFull(Map.of()) ? 0 : Long.MAX_VALUE;
            this.load = node.load();
        }

        double loadPerProcessor() {
            return (double) load / Math.max(1, node.processors());
        }
    }

    private void leaveSlow(CallerLink link) {
        List<Room> rooms = reachableApartFrom(link)
                .map(Room::new)
                .filter(each -> each.bytes > 0)
                .collect(Collectors.toCollection(ArrayList::new));
        if (!rooms.isEmpty()) {
            connectionOf(link)
                    .withdraw(
                            LAG.dividedBy(2),
                            frame -> frame instanceof SpawnedCall<?> call && divert(call, link, rooms));
        }
    }

    private boolean divert(SpawnedCall<?> call, CallerLink link, List<Room> rooms) {
        if (rooms.isEmpty() || !Balancing.mayMove(call, MoveCause.SLOW_CONNECTION)) {
            return false;
        }
        Optional<Room> best = rooms.stream()
                .filter(each -> balancing.mayTake(each.node, call))
                .min(Comparator.comparingDouble(Room::loadPerProcessor));
        best.ifPresent(room -> {
            room.bytes = ++room.moves == MOVES_PER_NODE_MAX
                    ? 0
                    : room.bytes - Math.max(HeldBack.sizeOf(call), call.expectedBytes());
            room.load++;
            rooms.removeIf(each -> each.bytes <= 0);
            call.extras().search().directTo(room.node.info().id());
            call.attemptFailed(FailedAttempt.TAKEN_BACK, link);
        });
        return best.isPresent();
    }

    // ---- an interrupted connection

    private void leaveInterrupted(CallerLink link) {
        LinkBreak interruption = link.interruption();
        if (!interruption.isInterrupted()) {
            return;
        }
        List<Destination> others = reachableApartFrom(link)
                .filter(each -> interruption.isAbsent()
                        && (each.link == null
                                || (each.link.interruption().isSteadyFor(SETTLING)
                                        && each.link.interruption().wasHeardDuring(interruption))))
                .toList();
        Predicate<SpawnedCall<?>> hasOther = call -> Balancing.mayMove(call, MoveCause.ABSENT_NODE)
                && others.stream().anyMatch(each -> balancing.mayTake(each, call));
        link.outgoing()
                .leaveBehind(call ->
                        call.isDone() || call.isCancelRequested() || (hasOther.test(call) && survivesLoss(call, link)));
        if (!others.isEmpty()) {
            link.outgoing().heldBack(Integer.MAX_VALUE).stream()
                    .filter(hasOther)
                    .forEach(link.outgoing()::takeBackHeld);
        }
        // An ended call would keep its room, and so hold up its spawning thread.

        connectionOf(link).withdraw(Duration.ZERO, frame -> {
            if (frame instanceof SpawnedCall<?> call && (call.isDone() || hasOther.test(call))) {
                call.attemptFailed(FailedAttempt.TAKEN_BACK, link);
                return true;
            }
            return false;
        });
    }

    /// Whether a call would go on if its node were lost. A callee may yet adopt a detached call that waits there.
    /// Conditions of retries are the program's code, which the event loop does not run.
    private static boolean survivesLoss(SpawnedCall<?> call, CallerLink link) {
        if (call.isQueuedThere()) {
            return !call.isDetached() || call.isIdempotent();
        }
        RetryDecision.Attempt attempt = FailedAttempt.progressOf(call);
        return !attempt.rules().hasConditions()
                && attempt.lostNodes() + 1 < RetryDecision.LOST_NODES_MAX
                && RetryDecision.of(new Failure.Lost(link.peerId()), attempt) == RetryDecision.AGAIN;
    }
}
