package dev.hypha.core.internal.scheduling;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.Optional;

/// Finds how many calls of a function get a turn on a node. The number begins at that of the processors, and grows
/// while that pays, like the window of TCP. `docs/queue-internals.md` has the table of the rules.
///
/// Its monitor is for the threads that lack the queue's lock: those of calls that begin, and those that read.
public final class ConcurrencyLimit {
    private static final long PERIOD_NANOS = MILLISECONDS.toNanos(100);

    /// Calls that download something show only after this time what they need.
    private static final long CAUTION_NANOS = MILLISECONDS.toNanos(500);

    /// Calls that arrive with this gap, and find at most so many waiting, are no batch.
    private static final long STEADY_NANOS = MILLISECONDS.toNanos(2);

    /// The same while nothing is known of a function: a loop that reads a file for each call is quicker.
    private static final long FIRST_STEADY_NANOS = MILLISECONDS.toNanos(50);

    private static final int STEADY_WAITING_MAX = 4;

    /// A further pooled thread builds and keeps its own values, so it must gain this part of the processors.
    private static final double POOLED_IDLE_MIN = 0.1;

    /// Calls have shown that they take memory if the heap would not hold so many times as many.
    private static final int NOTICED_GROWTH = 16;

    private static final int AVERAGED_TICKS = 16;
    private static final long FULL_HEAP_PAUSE_NANOS = MILLISECONDS.toNanos(500);
    private static final long PATIENCE_NANOS = SECONDS.toNanos(10);
    private static final long FORGOTTEN_NANOS = MINUTES.toNanos(10);

    private final FunctionProfile function;
    private final Deadlines deadlines = new Deadlines();
    private HeapShare heap;
    private CallTimes times = new CallTimes();

    boolean isWatched;

    /// Whether a `concurrency` or a need says how many calls may run. Then only memory holds them back.
    volatile boolean isSizedByUser;

    private int processors;
    private int calls;
    private LimitReason reason = LimitReason.GROWS;

    private boolean hasPrograms;
    volatile boolean hadFullHeap;
    private boolean gotError;

    private int running;
    private int begun;
    private boolean hasEnds;
    private int escapes;

    /// How many more calls start beyond the limit, because those that run seem to wait for them.
    private int toMeet;

    private boolean isMeeting;

    /// The part of the processors that the calls have recently left unused at the limit.
    private double idleShare;

    // Since the last adjustment.
    private int peak;
    private boolean hadArrivals;
    private boolean hadProcessor;
    private boolean computed;

    private long lastTickNanos;
    private long lastAdjustmentNanos;
    private long lastRaiseNanos;
    private long lastReachedNanos;
    private long lastRenewalNanos;
    private long piledUpNanos;
    private long lastSteadyStepNanos;
    private long lastArrivalNanos;
    private long lastProgressNanos;
    private long silentSinceNanos;

    ConcurrencyLimit(FunctionProfile function) {
        this.function = function;
        this.heap = new HeapShare(function.isPooled);
    }

    // ---- the events of a call

    /// @param isNew whether the call has not waited
    synchronized void granted(boolean isNew, long now) {
        running++;
        toMeet = Math.max(0, toMeet - 1);
        hadArrivals |= isNew;
        lastArrivalNanos = isNew ? now : lastArrivalNanos;
        if (running > calls && isSteady(now)) {
            calls++;
            lastSteadyStepNanos = now;
        }
    }

    synchronized void began(Ticket<?> ticket, long now) {
        if (ticket.turn != Turns.Place.LATE && ticket.hasTurn() && ticket.beside == 0) {
            silentSinceNanos = begun == 0 ? now : silentSinceNanos;
            peak = Math.max(peak, ++begun);
            ticket.beside = begun;
            ticket.beganNanos = now;
        }
    }

    /// Returns for how long the call has run; 0 if it gives its turn back before it began.
    synchronized long ended(Ticket<?> ticket, long now) {
        running--;
        if (ticket.beside == 0) {
            return 0;
        }
        long nanos = now - ticket.beganNanos;
        begun--;
        deadlines.ended(ticket, times.hasQueued());
        times.add(nanos, ticket.beside, calls);
        ticket.beganNanos = ticket.beside = 0;
        function.quick.endedWithTurn(nanos, begun, processors);
        toMeet = 0;
        isMeeting &= !hasRoom();
        hasEnds = true;
        escapes = 0;
        lastProgressNanos = silentSinceNanos = now;
        if (queueElsewhere()) { // so that the next batch does not begin with the overshoot of this one
            calls = Math.min(calls, Math.max(times.supported(), Math.max(processors, 2 * (running + 1))));
        }
        return nanos;
    }

    // ---- who may start

    boolean hasRoom() {
        return running < calls;
    }

    int room(int nodeProcessors) {
        return Math.max(0, (calls == 0 ? nodeProcessors : calls) - running);
    }

    private boolean queueElsewhere() {
        return !isSizedByUser && times.hasQueued();
    }

    public boolean isSizedByUser() {
        return isSizedByUser;
    }

    /// Whether only a queue outside the node speaks against some more calls.
    synchronized boolean onlyQueues(int more) {
        return queueElsewhere() && !hadFullHeap && !hasPrograms && heap.fitting() > running + more;
    }

    /// Whether a call starts although there is no room.
    synchronized boolean letsPass(Ticket<?> ticket, long now) {
        return !hadFullHeap
                && (ticket.passesLimit
                        || (toMeet > 0 && running < heap.fittingOnce())
                        || (ticket.timeoutNanos != 0 && running < heap.barelyFitting() && isUrgent(ticket, now))
                        || (function.waiting <= STEADY_WAITING_MAX && isSteady(now)));
    }

    private boolean isSteady(long now) {
        boolean isKnown = times.longest() > 0 || now - piledUpNanos >= CAUTION_NANOS;
        return reason == LimitReason.GROWS
                && !hasPrograms
                && now - lastSteadyStepNanos >= (isKnown ? STEADY_NANOS : FIRST_STEADY_NANOS);
    }

    private boolean isUrgent(Ticket<?> ticket, long now) {
        boolean takeMemory = heap.fitting() < Math.min(NOTICED_GROWTH * running, running + function.waiting);
        long spare = deadlines.spareNanos(ticket, times, hasPrograms || heap.isTheirs(), takeMemory);
        return now - ticket.arrivedNanos >= spare;
    }

    // ---- adjusting

    /// Prepares for [#tick]s, because calls arrive.
    synchronized void watch(int nodeProcessors, long usedHeap, long now) {
        processors = nodeProcessors;
        if (calls == 0 || now - lastReachedNanos >= FORGOTTEN_NANOS) {
            forget(now);
        }
        renew(usedHeap, now);
        lastTickNanos =
                lastAdjustmentNanos = lastRaiseNanos = lastArrivalNanos = lastSteadyStepNanos = lastProgressNanos = now;
        isWatched = true;
    }

    private void forget(long now) {
        calls = Math.max(processors, 2 * running);
        times = new CallTimes();
        reason = LimitReason.GROWS;
        heap = new HeapShare(function.isPooled);
        gotError = hadFullHeap = false;
        lastReachedNanos = now;
    }

    /// Forgets the times of earlier calls.
    void forgetTimes() {
        times = new CallTimes();
        hasEnds = false;
    }

    /// The garbage of an earlier batch of large calls must not count as the application's.
    private void renew(long usedHeap, long now) {
        if (reason != LimitReason.HEAP) {
            heap.renew(usedHeap);
        }
        hasEnds = false;
        deadlines.renew();
        lastRenewalNanos = piledUpNanos = now;
    }

    /// Adjusts the limit if that is due. It is no longer watched if no call runs or waits.
    ///
    /// @param othersCompute whether calls of other functions have computed, and so may be what fills the heap
    synchronized void tick(Readings readings, boolean othersCompute, long now) {
        function.turns.tick(times.recent(), now);
        function.countCrowding(now - lastTickNanos, processors);
        lastTickNanos = now;
        computed |= function.load > 0;
        hadProcessor |= function.load < processors * Usage.PROCESSOR;
        if (!hasRoom()) {
            idleShare += (Math.max(0, 1 - (double) function.active / processors) - idleShare) / AVERAGED_TICKS;
        }
        if (now - lastAdjustmentNanos < PERIOD_NANOS) {
            return;
        }
        if (running == 0 && peak == 0 && function.waiting == 0) {
            isWatched = false;
            return;
        }
        if (function.quick.needTurns()) {
            adjust(readings, othersCompute, now);
        }
        lastAdjustmentNanos = now;
        peak = begun;
        hadArrivals = hadProcessor = computed = false;
    }

    private void adjust(Readings readings, boolean othersCompute, long now) {
        boolean isReached = isReached();
        Readings.HeapBytes bytes = readings.heap();
        if (isReached || function.waiting > 0) {
            lastReachedNanos = lastRenewalNanos = now;
        } else if (now - lastReachedNanos >= FORGOTTEN_NANOS) {
            forget(now);
            renew(bytes.used(), now);
        } else if (now - lastRenewalNanos >= PATIENCE_NANOS
                || now - Math.max(lastArrivalNanos, lastReachedNanos) >= CAUTION_NANOS) {
            renew(bytes.used(), now);
        }
        if (othersCompute && !function.computes()) {
            heap.renew(bytes.used());
        }
        heap.read(bytes, peak);
        calls = Math.max(1, calls - heap.judge(peak, now));

        // In a new JVM one call loads a library while the others wait for it, and none has allocated what it needs.
        boolean waitForClasses = isStarting(now) && function.computes() && readings.loadsClasses(function);
        boolean areUnderWay = 2 * begun > running && !waitForClasses; // else they decode or load
        if ((isSizedByUser || !followsTimes(now)) && isReached() && (hasEnds || areUnderWay)) {
            reason = grow(readings, now);
        } else if (!isReached && function.waiting > 0) { // the heap may show a growth late
            calls = Math.min(calls, Math.max(Math.max(processors, heap.peak()), heap.fitting()));
        }

        if (!areUnderWay) {
            piledUpNanos = now;
        }
        if (!isReached) {
            lastProgressNanos = now;
        }
    }

    /// Whether the first calls have lately begun, and none has ended.
    public synchronized boolean isStarting(long now) {
        return !hasEnds && now - silentSinceNanos < PATIENCE_NANOS;
    }

    /// Gives way if it has been reached for long without an end or a raise, which is known only at an adjustment.
    synchronized void escapeStall(Readings readings, long now) {
        long stalled = now == lastAdjustmentNanos ? now - lastProgressNanos : 0;
        boolean isOverdue = stalled >= Stalls.doubled(Stalls.BLOCKED_PATIENCE_NANOS, escapes) + 2 * times.recent();
        // Once until calls end, because they may as well wait for a resource, and more may keep arriving.
        boolean mayMeet = reason == LimitReason.HEAP && !function.isPooled && !isMeeting && function.waiting > 0;
        if (mayMeet
                && stalled >= Stalls.MEETING_PATIENCE_NANOS
                && heap.holds(running, function.waiting)
                && readings.blockerOf(function).meansMeeting(isOverdue)) {
            isMeeting = true;
            toMeet = function.waiting;
            lastProgressNanos = now;
        } else if (isOverdue) {
            escapes++;
            boolean isOfHeap = reason == LimitReason.HEAP || reason == LimitReason.FULL_HEAP;
            raise(running + (isOfHeap ? heap.beginTrial(running, false) : Math.max(1, calls / 8)), now);
        }
    }

    private boolean isReached() {
        return Math.max(peak, running) >= calls;
    }

    boolean isGrowing() {
        return reason == LimitReason.GROWS && !queueElsewhere();
    }

    synchronized boolean mayGrow() {
        return function.quick.needTurns() && (hadProcessor || reason != LimitReason.PROCESSORS) && isReached();
    }

    /// @return whether the calls are slow, so that only their times decide
    private boolean followsTimes(long now) {
        if (begun > 0 && times.haveStopped(now - silentSinceNanos)) {
            times.endRounds();
            if (function.waiting == 0) {
                times = new CallTimes();
                reason = reason == LimitReason.QUEUES_ELSEWHERE ? LimitReason.GROWS : reason;
            }
        }
        int wanted = times.adjust(calls, running, function.waiting > 0, hadArrivals);
        if (wanted > calls && (hadFullHeap || hasPrograms || !hadProcessor || wanted > heap.fitting())) {
            times.acceptSlow();
        } else {
            calls = Math.max(wanted, Math.min(calls, processors));
        }
        reason = times.areSlow() ? LimitReason.QUEUES_ELSEWHERE : reason;
        return times.areSlow();
    }

    private LimitReason grow(Readings readings, long now) {
        int fitting = heap.fitting();
        if (gotError && now - lastRaiseNanos < FULL_HEAP_PAUSE_NANOS + Math.min(times.recent(), PATIENCE_NANOS)) {
            return LimitReason.FULL_HEAP;
        }
        if (!hadProcessor || (function.isPooled && computed && idleShare < POOLED_IDLE_MIN)) {
            return LimitReason.PROCESSORS;
        }
        if (fitting <= calls) {
            calls += peak != calls ? 0 : heap.tryMore(calls, now);
            return hadFullHeap ? LimitReason.FULL_HEAP : LimitReason.HEAP;
        }
        Readings.Programs programs = readings.programsOf(function);
        hasPrograms = programs != Readings.Programs.NONE;
        if (programs == Readings.Programs.EXCEED_PROCESSORS) {
            calls -= calls > processors && running <= calls ? 1 : 0;
            return LimitReason.PROGRAMS;
        }
        if (programs == Readings.Programs.USE_ALL_PROCESSORS && calls >= processors) {
            return LimitReason.PROGRAMS;
        }
        if (programs == Readings.Programs.USE_ALL_MEMORY) {
            return LimitReason.PROGRAM_MEMORY;
        }
        boolean onlyWait = !function.isPooled
                && !hadFullHeap
                && !hasPrograms
                && (hasEnds ? times.isFlat() : now - piledUpNanos >= CAUTION_NANOS);

        // Only half of the way, because the next steps come before its calls have allocated.
        long leap = onlyWait ? Math.min(4L * calls, heap.surelyFitting() / 2) : 0;
        int most = Math.min(
                heap.withoutNewest(fitting),
                !isSizedByUser && times.expectsEnds(now - silentSinceNanos) ? times.supported() : fitting);
        if (most > calls) {
            raise((int) Math.min(most, Math.max(leap, calls + 1L + calls / 4)), now);
        }
        return hadFullHeap ? LimitReason.FULL_HEAP : LimitReason.GROWS;
    }

    private void raise(int to, long now) {
        calls = to;
        lastRaiseNanos = lastProgressNanos = now;
    }

    /// Halves the limit, because the heap was full while some calls ran, and returns the new one.
    ///
    /// @param isLikelyCause whether one of them got the error
    public synchronized int halve(int ran, boolean isLikelyCause, long now) {
        function.quick.needTurns = true;
        gotError |= isLikelyCause;
        hadFullHeap = true;
        reason = LimitReason.FULL_HEAP;
        calls = Math.max(1, ran / 2);
        heap.overflowedWith(ran);
        lastReachedNanos = lastRaiseNanos = lastProgressNanos = now;
        return calls;
    }

    // ---- reading

    /// Whether calls have turns, and nothing shows that they take longer than a time.
    synchronized boolean endWithin(long nanos, long now) {
        return running > 0 && times.recent() < nanos && (begun == 0 || now - silentSinceNanos < nanos);
    }

    /// The limit and its reason, if calls wait for it or would.
    public synchronized Optional<Reached> reached() {
        return current().filter(it -> !hasRoom() && it.kind != LimitReason.PROCESSORS);
    }

    /// The limit and its reason, while it applies and calls run.
    public synchronized Optional<Reached> current() {
        boolean applies = isWatched && function.quick.needTurns();
        return applies ? Optional.of(new Reached(calls, reason, reason.describe(heap, times))) : Optional.empty();
    }

    /// A limit, and why it is not higher.
    public record Reached(int calls, LimitReason kind, String reason) {}
}
