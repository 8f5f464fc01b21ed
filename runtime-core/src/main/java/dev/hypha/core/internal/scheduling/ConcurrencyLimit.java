package dev.hypha.core.internal.scheduling;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/// Finds how many calls of a function get a turn on a node. The number begins at that of the processors, and grows
/// while that pays, like the window of TCP. After each period, the [LimitRule]s turn the [LimitPeriod] and the
/// [LimitState] into the next limit.
///
/// Its monitor is for the threads that lack the queue's lock: those of calls that begin, and those that read.
public final class ConcurrencyLimit {
    /// Calls that arrive with this gap, and find at most so many waiting, are no batch.
    private static final long STEADY_NANOS = MILLISECONDS.toNanos(2);

    /// The same while nothing is known of a function: a loop that reads a file for each call is quicker.
    private static final long FIRST_STEADY_NANOS = MILLISECONDS.toNanos(50);

    private static final int STEADY_WAITING_MAX = 4;

    /// Calls have shown that they take memory if the heap would not hold so many times as many.
    private static final int NOTICED_GROWTH = 16;

    /// Parents that have shown no memory in this time only coordinate their children.
    private static final long FIRST_RESULTS_NANOS = SECONDS.toNanos(2);

    private final FunctionProfile function;
    private final TurnHolders holders = new TurnHolders();
    private final PeriodMeter period = new PeriodMeter();
    private final LimitUse use = new LimitUse();
    private final LimitStall stall = new LimitStall();
    private final Deadlines deadlines = new Deadlines();
    private final LeastFitting leastFitting = new LeastFitting();
    private HeapShare heap;
    private CallTimes times = new CallTimes();

    boolean isWatched;

    /// Whether a `concurrency` or a need says how many calls may run. Then only memory holds them back.
    volatile boolean isSizedByUser;

    /// 0 until the first call.
    private int limit;

    private volatile LimitState state = new LimitState.Growing(0);
    private @Nullable LimitRule lastRule;
    private int processors;
    private boolean hasPrograms;

    ConcurrencyLimit(FunctionProfile function) {
        this.function = function;
        this.heap = new HeapShare(function.isPooled);
    }

    // ---- the events of a call

    synchronized void granted(Ticket<?> ticket, long now) {
        boolean wereRecursive = holders.areRecursive();
        holders.granted(ticket, limit);
        if (holders.areRecursive() && !wereRecursive) {
            times = new CallTimes();
        }
        stall.granted();
        if (ticket.arrivedNanos == now) {
            period.arrived();
            use.arrived(now);
        }
        if (holders.against(ticket, limit) > limit && isSteady(now) && state instanceof LimitState.Growing growing) {
            limit++;
            growing.lastStepNanos = now;
        }
    }

    synchronized void began(Ticket<?> ticket, long now) {
        if (ticket.turn != Turns.Place.LATE && ticket.hasTurn() && ticket.beside == 0) {
            holders.began(ticket, limit, now);
            period.began(holders.begun());
        }
    }

    /// Notes that a call waits for its children. It keeps its turn, because it keeps its memory. But only its time
    /// until now can show a queue: the rest depends on the size of its tree.
    synchronized void waitsForChildren(Ticket<?> ticket, long now) {
        if (ticket.beside > 0 && ticket.level == null) {
            holders.waitsForChildren(ticket);
            if (!holders.areRecursive()) { // beside its quick parents, the leaves of a recursion would seem to queue
                times.add(now - ticket.beganNanos, ticket.beside, limit);
            }
        }
    }

    /// Returns for how long the call has run; 0 if it gives its turn back before it began.
    synchronized long ended(Ticket<?> ticket, long now) {
        boolean isParent = ticket.level != null;
        holders.ended(ticket, now);
        if (ticket.beside == 0) {
            return 0;
        }
        long nanos = now - ticket.beganNanos;
        deadlines.ended(ticket, times.hasQueued());
        if (!isParent) {
            times.add(nanos, ticket.beside, limit);
        }
        ticket.beganNanos = ticket.beside = 0;
        function.quick.endedWithTurn(nanos, holders.begun(), processors);
        stall.ended(hasRoom(), now);
        if (queueElsewhere()) { // so that the next batch does not begin with the overshoot of this one
            limit = Math.min(limit, Math.max(times.supported(), Math.max(processors, 2 * (holders.running() + 1))));
        }
        return nanos;
    }

    // ---- who may start

    private boolean hasRoom() {
        return holders.running() < limit;
    }

    synchronized boolean hasRoomFor(Ticket<?> ticket) {
        return holders.against(ticket, limit) < limit;
    }

    int room(int nodeProcessors) {
        return Math.max(0, (limit == 0 ? nodeProcessors : limit) - holders.running());
    }

    private boolean queueElsewhere() {
        return !isSizedByUser && times.hasQueued();
    }

    /// Whether only a queue outside the node speaks against some more calls.
    synchronized boolean onlyQueues(int more) {
        return queueElsewhere() && !hadFullHeap() && !hasPrograms && heap.fitting() > holders.running() + more;
    }

    /// Whether a call starts although there is no room.
    synchronized boolean letsPass(Ticket<?> ticket, long now) {
        int running = holders.running();
        return !hadFullHeap()
                && (ticket.passesLimit
                        || (stall.awaitsCalls() && running < heap.fittingOnce())
                        || (ticket.timeoutNanos != 0 && running < mostForDeadlines() && isUrgent(ticket, now))
                        || (function.waiting <= STEADY_WAITING_MAX && isSteady(now) && !isLastOfParents(ticket, now)));
    }

    /// The end of a batch looks like steady arrivals, and parents show too late what they take of the heap.
    private boolean isLastOfParents(Ticket<?> ticket, long now) {
        return function.isParent() && now - ticket.arrivedNanos > 2 * FIRST_STEADY_NANOS;
    }

    /// All calls of a batch become urgent together, and parents keep their memory while their children queue.
    private int mostForDeadlines() {
        return function.isParent() ? heap.fittingNext() : heap.barelyFitting();
    }

    private boolean isSteady(long now) {
        boolean isKnown = times.longest() > 0 || use.isCautionOver(now);
        return state instanceof LimitState.Growing growing
                && !hasPrograms
                && (lastRule != LimitRule.FIRST_PARENTS || holders.haveEnded())
                && now - growing.lastStepNanos >= (isKnown ? STEADY_NANOS : FIRST_STEADY_NANOS);
    }

    private boolean isUrgent(Ticket<?> ticket, long now) {
        boolean takeMemory = takeMemory() && heap.fitting() < holders.running() + function.waiting;
        long spare = deadlines.spareNanos(ticket, times, hasPrograms || heap.isTheirs(), takeMemory);
        if (holders.parentNanos() > 0) { // a parent's time includes the waits of its children
            spare = Math.min(spare, (ticket.timeoutNanos - holders.parentNanos()) / 4);
        }
        return now - ticket.arrivedNanos >= spare;
    }

    private boolean takeMemory() {
        return heap.fitting() < NOTICED_GROWTH * holders.running();
    }

    // ---- adjusting

    /// Prepares for [#tick]s, because calls arrive.
    synchronized void watch(int nodeProcessors, long usedHeap, long now) {
        processors = nodeProcessors;
        if (limit == 0 || use.isForgotten(now)) {
            forget(now);
        }
        renew(usedHeap, now);
        state = state.afterRest(now);
        period.resume(now);
        use.arrived(now);
        stall.progressed(now);
        isWatched = true;
    }

    private void forget(long now) {
        limit = Math.max(processors, 2 * holders.running());
        times = new CallTimes();
        heap = new HeapShare(function.isPooled);
        state = state.afterForgetting(period.sinceNanos());
        use.reached(now);
    }

    /// Forgets the times of earlier calls.
    void forgetTimes() {
        times = new CallTimes();
        holders.forgetEnds();
    }

    /// The garbage of an earlier batch of large calls must not count as the application's.
    private void renew(long usedHeap, long now) {
        if (state.reason() != LimitReason.HEAP) {
            heap.renew(usedHeap);
        }
        holders.forgetEnds();
        deadlines.renew();
        use.renewed(now);
    }

    /// Adjusts the limit if that is due. It is no longer watched if no call runs or waits.
    ///
    /// @param othersCompute whether calls of other functions have computed, and so may be what fills the heap
    synchronized void tick(Readings readings, boolean othersCompute, long now) {
        function.turns.tick(times.recent(), now);
        period.tick(function, processors, !hasRoom(), now);
        period.noteChildren(
                function.childrenWait || (holders.areRecursive() && holders.haveParents() && readings.lacksCarriers()));
        if (!period.isOver(now)) {
            return;
        }
        if (holders.running() == 0 && period.peak() == 0 && function.waiting == 0) {
            isWatched = false;
            return;
        }
        if (function.quick.needTurns()) {
            adjust(readings, othersCompute, now);
        }
        period.beginPeriod(holders.begun(), now);
    }

    private void adjust(Readings readings, boolean othersCompute, long now) {
        boolean wasReached = isReached();
        Readings.HeapBytes bytes = readings.heap();
        noteUse(wasReached || function.waiting > 0, bytes.used(), now);
        if (othersCompute && !function.computes() && !function.isParent()) { // the others may be their children
            heap.renew(bytes.used());
        }
        heap.read(bytes, period.peak());
        limit = Math.max(1, limit - heap.judge(period.peak(), now));

        LimitPeriod observed = observe(readings, wasReached, now);
        follow(LimitRule.decide(state, observed, now), observed, now);
        if (!observed.calls().areUnderWay()) {
            use.notUnderWay(now);
        }
        if (!wasReached) {
            stall.progressed(now);
        }
    }

    private void noteUse(boolean isInUse, long usedHeap, long now) {
        if (isInUse) {
            use.reached(now);
        } else if (use.isForgotten(now)) {
            forget(now);
            renew(usedHeap, now);
        } else if (use.needsRenewal(now)) {
            renew(usedHeap, now);
        }
    }

    private LimitPeriod observe(Readings readings, boolean wasReached, long now) {
        int beyond = holders.beyond(limit);
        LimitPeriod.Calls calls = new LimitPeriod.Calls(
                function.isPooled,
                holders.areRecursive(),
                holders.running(),
                holders.begun(),
                beyond > 0 ? limit : period.peak(),
                !wasReached && function.waiting > 0,
                holders.haveEnded(),
                holders.keepEnding(now),
                holders.areStarting(now) && function.computes() && readings.loadsClasses(function),
                holders.areStarting(now) && function.isParent() && mayYetGrow(readings, now));
        LimitPeriod.Heap room = heap.estimate(limit, beyond, now);
        return new LimitPeriod(
                limit,
                processors,
                calls,
                period.load(readings.programsOf(function)),
                function.isParent() ? leastFitting.lower(room, holders.parentNanos(), now) : room,
                observeTimes(now));
    }

    /// A parent allocates when its children answer, which takes long in a new JVM.
    private boolean mayYetGrow(Readings readings, long now) {
        boolean isEarly = holders.silenceNanos(now) < FIRST_RESULTS_NANOS;
        return period.hasLatelyComputed(now)
                ? isEarly || takeMemory()
                : !use.isCautionOver(now) || (isEarly && readings.isCold());
    }

    private LimitPeriod.Times observeTimes(long now) {
        OptionalInt wanted = isSizedByUser ? OptionalInt.empty() : judgeTimes(now);
        return new LimitPeriod.Times(
                wanted,
                !isSizedByUser && times.expectsEnds(holders.silenceNanos(now)) ? times.supported() : Integer.MAX_VALUE,
                holders.haveEnded() ? times.isFlat() : use.isCautionOver(now),
                times.recent());
    }

    /// Returns the limit for the next round if the calls are slow.
    private OptionalInt judgeTimes(long now) {
        if (holders.begun() > 0 && times.haveStopped(holders.silenceNanos(now))) {
            times.endRounds();
            if (function.waiting == 0) {
                times = new CallTimes();
                if (state.reason() == LimitReason.QUEUES_ELSEWHERE) {
                    state = state.afterRule(LimitReason.GROWS, period.sinceNanos());
                }
            }
        }
        int wanted = times.adjust(limit, holders.running(), function.waiting > 0, period.hadArrivals());
        boolean lacksProcessors = !period.hadProcessor() || period.childrenWaited();
        if (wanted > limit && (hadFullHeap() || hasPrograms || lacksProcessors || wanted > heap.fitting())) {
            times.acceptSlow();
        }
        return times.areSlow() ? OptionalInt.of(Math.max(wanted, Math.min(limit, processors))) : OptionalInt.empty();
    }

    private void follow(LimitRule.Decision decision, LimitPeriod observed, long now) {
        LimitRule rule = decision.rule();
        lastRule = rule;
        state = state.afterRule(decision.reason(), period.sinceNanos());
        if (rule.knowsPrograms()) {
            hasPrograms = observed.load().programs() != Readings.Programs.NONE;
        }
        switch (rule) {
            case HEAP_TRIAL -> limit += heap.beginTrial(limit + holders.beyond(limit), true);
            case LEAP, STEP -> raise(decision.limit(), now);
            default -> limit = decision.limit();
        }
    }

    private void raise(int to, long now) {
        state = state.afterRaise(now);
        limit = to;
        stall.progressed(now);
    }

    /// Gives way if it has been reached for long without an end or a raise, which is known only at an adjustment.
    synchronized void escapeStall(Readings readings, long now) {
        if (now != period.sinceNanos()) {
            return;
        }
        int running = holders.running();
        LimitReason reason = state.reason();
        boolean isOverdue = stall.isOverdue(times.recent(), now);
        if (reason == LimitReason.HEAP
                && !function.isPooled
                && function.waiting > 0
                && stall.mayMeet(now)
                && heap.holds(running, function.waiting)
                && readings.blockerOf(function).meansMeeting(isOverdue)) {
            stall.meet(function.waiting, now);
        } else if (isOverdue) {
            stall.escaped();
            boolean isOfHeap = reason == LimitReason.HEAP || reason == LimitReason.FULL_HEAP;
            int more = isOfHeap ? heap.beginTrial(running, false) : Math.max(1, limit / 8);
            raise(running - holders.beyond(limit) + more, now);
        }
    }

    /// Halves the limit, because the heap was full while some calls ran, and returns the new one.
    ///
    /// @param isLikelyCause whether one of them got the error
    public synchronized int halve(int ran, boolean isLikelyCause, long now) {
        function.quick.needTurns = true;
        state = state.afterFullHeap(isLikelyCause, now);
        limit = Math.max(1, (ran - holders.beyond(limit)) / 2);
        heap.overflowedWith(ran);
        use.overflowed(now);
        stall.progressed(now);
        return limit;
    }

    // ---- reading

    private boolean isReached() {
        return Math.max(period.peak(), holders.running()) >= limit;
    }

    synchronized boolean isGrowing() {
        return state instanceof LimitState.Growing && !queueElsewhere();
    }

    /// Whether some of the calls that have a turn wait for their children, or have done so.
    synchronized boolean hasParents() {
        return holders.haveParents();
    }

    synchronized boolean mayGrow() {
        return function.quick.needTurns()
                && (period.hadProcessor() || state.reason() != LimitReason.PROCESSORS)
                && isReached();
    }

    public boolean isSizedByUser() {
        return isSizedByUser;
    }

    boolean hadFullHeap() {
        return state.hadFullHeap();
    }

    LimitState state() {
        return state;
    }

    /// The rule that has decided the last period.
    synchronized Optional<LimitRule> lastRule() {
        return Optional.ofNullable(lastRule);
    }

    /// Whether the first calls have lately begun, and none has ended.
    public synchronized boolean isStarting(long now) {
        return holders.areStarting(now);
    }

    /// Whether calls have turns, and nothing shows that they take longer than a time.
    synchronized boolean endWithin(long nanos, long now) {
        return holders.running() > 0
                && times.recent() < nanos
                && (holders.begun() == 0 || holders.silenceNanos(now) < nanos);
    }

    /// The limit and its reason, if calls wait for it or would.
    public synchronized Optional<Reached> reached() {
        return current().filter(it -> !hasRoom() && it.kind != LimitReason.PROCESSORS);
    }

    /// The limit and its reason, while it applies and calls run.
    public synchronized Optional<Reached> current() {
        LimitReason reason = state.reason();
        boolean applies = isWatched && function.quick.needTurns();
        return applies ? Optional.of(new Reached(limit, reason, reason.describe(heap, times))) : Optional.empty();
    }

    /// A limit, and why it is not higher.
    public record Reached(int calls, LimitReason kind, String reason) {}
}
