package dev.hypha.core.internal.scheduling;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// The one place where the calls of a node wait, and the decision when each starts. Not thread-safe.
///
/// A call [enters][#enter], and holds nothing while it waits. [#advance] goes through the [Line]s in their order, and
/// grants the first call without an [Obstacle] all that it needs at once. It starts when it has its caller's
/// [consent][Consents]. Its processor and its turn are free when its [function has ended][#functionEnded], and its
/// resources when it [leaves][#leave]. The owner calls [#advance] after any other event.
///
/// Quick calls take one of the [Slots] and never come here, unless they are found to be slow.
///
/// Each method may be repeated after an `OutOfMemoryError`. Those of each call use no streams, which would stay
/// interpreted for the whole first batch.
///
/// @param <C> the type that represents calls
public final class CallQueue<C> {
    /// What a node has.
    ///
    /// @param length how many calls may wait for a slot, and how many for resources
    public record Capacity(int slots, int length, int processors, Map<String, Long> resources) {}

    public final Slots slots;
    public final Resources<C> resources;
    public final RunningLoad<C> processors;
    public final FunctionLimits<C> limits;
    private final int length;
    private final Effects<C> effects;
    private final Predicate<C> isReady;
    private final ChildGate<C> children;
    private final Offers offers;
    private final Consents<C> consents;
    private final Stalls<C> stalls;
    private final WaitingLines<C> lines = new WaitingLines<>();
    private final ProcessTurns<C> processTurns = new ProcessTurns<>();
    private final Set<Ticket<C>> granted = new LinkedHashSet<>();

    /// The call whose grant a full heap has interrupted, if any.
    private @Nullable Ticket<C> chosen;

    public CallQueue(Capacity capacity, Effects<C> effects, Readings readings, Predicate<C> isReady) {
        this(capacity, effects, readings, isReady, ChildGate.open());
    }

    /// @param isReady the conditions that the node keeps itself; it must advance the queue when one becomes true
    public CallQueue(
            Capacity capacity, Effects<C> effects, Readings readings, Predicate<C> isReady, ChildGate<C> children) {
        this.children = children;
        this.length = capacity.length;
        this.effects = effects;
        this.isReady = isReady;
        this.slots = new Slots(capacity.slots);
        this.resources = new Resources<>(capacity.resources);
        this.processors = new RunningLoad<>(capacity.processors);
        this.limits = new FunctionLimits<>(capacity.processors, readings, effects);
        this.offers = new Offers(effects);
        this.consents = new Consents<>(effects, offers);
        this.stalls = new Stalls<>(processors, limits, resources, readings);
    }

    // ---- the events of a call

    /// Starts a new call, or lets it wait.
    ///
    /// @param rejecting whether it does not want to wait for what it declares
    /// @return false if it is rejected
    public boolean enter(Ticket<C> ticket, boolean rejecting, long now) {
        if (ticket.state == Ticket.State.NEW) {
            lineUp(ticket, now);
        }
        advance(now);
        @Nullable Line<C> line = ticket.line;
        if (ticket.state == Ticket.State.WAITING && line != null) {
            if (isRejected(ticket, line, rejecting)) {
                leave(ticket, now);
            } else {
                consents.arrived(ticket, line, now);
            }
        }
        return ticket.state != Ticket.State.OVER;
    }

    /// Processors, children and the limits of functions reject no call for which the node has a slot and the resources.
    private boolean isRejected(Ticket<C> ticket, Line<C> line, boolean rejecting) {
        boolean isShort = line.obstacle == Obstacle.RESOURCES || resources.areShortFor(ticket);
        boolean isBusy = line.obstacle == Obstacle.CHILD
                ? line.size() > processors.roomForLong(ticket.weight())
                : line.obstacle.meansBusy() && line.obstacle != Obstacle.FILES;
        if (rejecting && (isShort || (ticket.isDeclared() && (isBusy || !processors.admit(ticket, false))))) {
            return true;
        }
        return lines.size() > length
                && waitingLike(ticket.hasResources()) - length
                        > (isShort ? resources.roomFor(ticket) : line.obstacle.meansFull() ? 0 : slots.free());
    }

    private int waitingLike(boolean withResources) {
        return lines.size(each -> each.first().hasResources() == withResources);
    }

    private void lineUp(Ticket<C> ticket, long now) {
        if (ticket.state == Ticket.State.NEW) {
            ticket.arrivedNanos = ticket.consentChangedNanos = now;
            ticket.passesLimit = limits.arePassedBy(ticket.needs);
        }
        resources.want(ticket);
        lines.add(ticket);
    }

    /// Decides again on a call whose thread has not begun its function, because the node has just found that this
    /// function is not as light as it seemed.
    public void reconsider(Ticket<C> ticket, long now) {
        if (ticket.state == Ticket.State.NEW || ticket.state == Ticket.State.RUNNING) {
            lineUp(ticket, now);
            ticket.hasSlot = true;
        }
        revoke(ticket, now);
    }

    /// Records the answer to [Effects#ask].
    public void consented(Ticket<C> ticket, long now) {
        consents.received(ticket, now);
        startIfConsented(ticket, now);
    }

    /// Frees the processor and the turn of a call.
    ///
    /// @return whether so many short calls wait behind it that its outcome is in no hurry
    public boolean functionEnded(Ticket<C> ticket, long now) {
        @Nullable Usage<C> usage = ticket.usage;
        boolean manyFollow = usage != null
                && usage.isShort()
                && ticket.line != null
                && ticket.line.size() > 2 * processors.shortCallsIn(Consents.AHEAD_MIN_NANOS, ticket.function);
        processors.leave(ticket, now);
        ticket.endTurn(now);
        processTurns.ended(ticket, now);
        return manyFollow;
    }

    /// Removes a call, whether it waits or has run.
    public void leave(Ticket<C> ticket, long now) {
        lines.remove(ticket, Ticket.State.OVER);
        resources.leave(ticket);
        revoke(ticket, now);
    }

    private void revoke(Ticket<C> ticket, long now) {
        granted.remove(ticket);
        if (ticket.needs.reserves()) {
            children.release(ticket.call);
        }
        if (ticket.hasSlot) {
            ticket.hasSlot = false;
            slots.giveBackUnused();
        }
        functionEnded(ticket, now);
    }

    /// Forgets a caller that is gone.
    public void forget(Caller caller) {
        offers.forget(caller);
    }

    // ---- the decision

    /// Starts the calls that meet all conditions, and reports an idle processor.
    public void advance(long now) {
        while (chosen != null || choose(now)) {
            grantChosen(now);
        }
        if (!offers.isEmpty() && processors.hasIdleProcessor() && waiting(Obstacle::meansFull) == lines.size()) {
            offers.offerProcessor();
        }
    }

    /// Finds the next call to start, or else the obstacle of each line.
    private boolean choose(long now) {
        List<Line<C>> inOrder = lines.inOrder();
        processTurns.reorder(inOrder, resources);
        resources.clearClaims();
        boolean isProcessorClaimed = false;
        boolean isSlotWanted = false;
        long slotsClaimed = 0;
        for (Line<C> line : inOrder) {
            long free = Math.min(slots.free(), resources.roomFor(line.first()));
            Ticket<C> next = line.key.function().turns.nextOf(line, free, now);
            if (next.files != null) {
                next = FileLookahead.nextOf(line, next, processors.processors);
            }
            @Nullable Obstacle obstacle = tryChoose(next, isProcessorClaimed, slotsClaimed, now);
            if (obstacle == null) {
                return true;
            }
            isProcessorClaimed |= obstacle == Obstacle.PROCESSOR && !next.isShort();
            isSlotWanted |= obstacle == Obstacle.SLOT;
            slotsClaimed += obstacle == Obstacle.SLOT
                    ? slots.limit()
                    : obstacle == Obstacle.FUNCTION_LIMIT ? limits.startingSoon(line) : 0;
            line.childrenComing = obstacle == Obstacle.CHILD ? prepareChildren(inOrder, line, next) : 0;
            if (line.childrenComing > 0) {
                resources.claim(next, line.childrenComing);
                line.keepTurn();
            } else if (obstacle != Obstacle.CHILD
                    && obstacle != Obstacle.NOT_READY
                    && obstacle != Obstacle.FILES
                    && obstacle != Obstacle.CONSENT
                    && resources.claim(next, line.size())
                    && obstacle == Obstacle.RESOURCES) {
                line.keepTurn();
            }
            line.obstacle = obstacle.meansBusy() && slots.taken() >= slots.limit() ? Obstacle.SLOT : obstacle;
        }
        if (!isSlotWanted) {
            slots.wantNone();
        }
        return false;
    }

    /// Asks for as many children as calls of a line could start now.
    ///
    /// @return for how many of its calls one is on its way
    private int prepareChildren(List<Line<C>> inOrder, Line<C> line, Ticket<C> next) {
        int ahead = 0;
        for (Line<C> each : inOrder.subList(0, inOrder.indexOf(line))) {
            ahead += each.first().needs.sharesChildrenWith(next.needs) ? each.childrenComing : 0;
        }
        int room = Math.min(processors.roomForLong(Math.max(1, next.weight())), slots.free());
        int own = line.countLike(
                next, Math.min(Math.min(room, resources.roomFor(next)), limits.room(next.function, next.needs)));
        return Math.clamp(children.prepare(next.call, Math.max(1, Math.min(ahead + own, room))) - ahead, 0, own);
    }

    /// Checks all conditions of a start. The slot comes late, because quick calls take slots at any moment. Only a call
    /// that lacks nothing else has a child started.
    ///
    /// @return null if the call is chosen
    private @Nullable Obstacle tryChoose(Ticket<C> ticket, boolean isProcessorClaimed, long slotsClaimed, long now) {
        if (!isReady.test(ticket.call)) {
            return Obstacle.NOT_READY;
        }
        if (ticket.waitsForFiles()) {
            return Obstacle.FILES;
        }
        if (Consents.isOverdue(ticket, now)) {
            return Obstacle.CONSENT;
        }
        if (!resources.areFreeFor(ticket)) {
            return Obstacle.RESOURCES;
        }
        if (!limits.admit(ticket, now)) {
            return Obstacle.FUNCTION_LIMIT;
        }
        if (!processors.admit(ticket, isProcessorClaimed)) {
            return Obstacle.PROCESSOR;
        }
        if (ticket.needs.slot() && !slots.takeOrWant(slotsClaimed)) {
            return Obstacle.SLOT;
        }
        if (ticket.needsChild() && !children.take(ticket.call)) {
            if (ticket.needs.slot()) {
                slots.giveBackUnused();
            }
            return Obstacle.CHILD;
        }
        ticket.hasSlot = ticket.needs.slot();
        chosen = ticket;
        return null;
    }

    private void grantChosen(long now) {
        Ticket<C> ticket = Objects.requireNonNull(chosen);
        if (ticket.state == Ticket.State.WAITING) {
            granted.add(ticket);
            resources.take(ticket);
            limits.grant(ticket, now);
            processors.grant(ticket, now);
            processTurns.granted(ticket, now);
            lines.remove(ticket, Ticket.State.GRANTED);
        }
        startIfConsented(ticket, now);
        chosen = null;
        consents.askAhead(ticket, Objects.requireNonNull(ticket.line), now);
    }

    private void startIfConsented(Ticket<C> ticket, long now) {
        if (ticket.state == Ticket.State.GRANTED && consents.hasOrAsks(ticket, now)) {
            effects.start(ticket.call);
            ticket.state = Ticket.State.RUNNING;
            ticket.hasSlot = false;
            granted.remove(ticket);
        }
    }

    // ---- time

    /// Samples the running calls, adjusts the limits, ends stalls, and reports to callers. Called every 20 ms.
    ///
    /// @param acceptsCalls whether the node is ready for the calls of others
    public void tick(Function<C, Activity> activities, boolean acceptsCalls, long now) {
        processors.sample(activities, now);
        limits.adjust(lines.all(), now);
        for (Ticket<C> each : new ArrayList<>(granted)) {
            if (Consents.isOverdue(each, now)) {
                lineUp(each, now);
                revoke(each, now);
            }
        }
        advance(now);
        resources.clearClaims();
        for (Ticket<C> each : stalls.escape(lines.all(), activities, now)) {
            @Nullable Obstacle obstacle = tryChoose(each, false, 0, now);
            if (obstacle == null) {
                grantChosen(now);
            } else if (obstacle == Obstacle.CHILD) {
                var _ = children.prepare(each.call, 1);
            }
        }
        for (Line<C> each : lines.all()) {
            consents.review(each, now);
            limits.warnIfHeld(each, now);
        }
        offers.offerRoom(acceptsCalls ? slots.free() : 0, resources);
    }

    /// Whether an early sample is likely to find a free processor for a call that waits.
    public boolean needsSampleSoon() {
        return lines.size() > 0 && processors.mayBeFreeSoon() && waiting(Obstacle::meansBusy) > 0;
    }

    // ---- reading

    /// Whether the passing of time would change nothing.
    public boolean isIdle() {
        return lines.size() == 0 && granted.isEmpty() && processors.isIdle() && limits.isIdle() && offers.isEmpty();
    }

    /// Whether each new call without resources would be rejected.
    public boolean isFull() {
        return waitingLike(false) - length >= slots.free();
    }

    /// How many calls the node should pull from a store, as they would start at once or within moments.
    public int roomToPull(FunctionProfile function, Needs needs, long now) {
        boolean isClaimed = lines.size(each ->
                        each.obstacle == Obstacle.PROCESSOR && !each.first().isShort())
                > 0;
        int reserved = !resources.fit(needs.resources()) ? 0 : needs.reserves() ? 1 : Integer.MAX_VALUE;
        int room = Math.min(Math.min(slots.free(), reserved), limits.room(function, needs));
        return Math.min(room, processors.roomToPull(function, needs.processors(), isClaimed, now));
    }

    /// What a call waits for; empty if it has left the queue.
    public Optional<Obstacle> obstacleOf(Ticket<C> ticket) {
        return switch (ticket.state) {
            case WAITING -> Optional.ofNullable(ticket.line).map(limits::shownObstacle);
            case GRANTED -> Optional.of(Obstacle.CONSENT);
            case NEW, RUNNING, OVER -> Optional.empty();
        };
    }

    /// The number of calls that wait, and hold nothing.
    public int waiting() {
        return lines.size();
    }

    private int waiting(Predicate<Obstacle> which) {
        return lines.size(each -> which.test(each.obstacle));
    }

    public List<C> waitingCalls() {
        return lines.all().stream()
                .flatMap(each -> each.tickets.stream())
                .map(each -> each.call)
                .toList();
    }

    public Collection<Resources.Standstill<C>> standstills(Predicate<C> isBlocked) {
        return resources.standstills(lines.inOrder(), isBlocked).values();
    }

    /// The waiting calls of one line.
    public record Backlog<C>(C first, int calls, Obstacle obstacle) {}

    /// The lines in the order of their turns.
    public List<Backlog<C>> backlogs() {
        return lines.inOrder().stream()
                .map(each -> new Backlog<>(each.first().call, each.size(), limits.shownObstacle(each)))
                .toList();
    }

    /// Estimates the processor time of the waiting calls.
    ///
    /// @param atCallers how many more calls of the same function wait elsewhere; asked once for each function
    public long waitingWork(long now, ToLongFunction<C> atCallers) {
        return processors.workOf(lines.all(), atCallers, now);
    }
}
