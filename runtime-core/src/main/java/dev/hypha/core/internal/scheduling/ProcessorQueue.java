package dev.hypha.core.internal.scheduling;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// Lets about as many calls compute on a node as it has processors, and as many of each function run as its
/// [ConcurrencyLimit] allows. It queues the others. Not thread-safe.
///
/// A call that may have to wait asks with [#tryStart], and else waits by [#enqueue]. Once it runs, each [#sample] finds
/// whether it still uses its processor. A call that started without asking gets its ticket by [#watch] when it is found
/// to compute. Each ticket ends with [#leave]. After any of these, [#advance] starts the calls whose turn has come.
///
/// Each method may be repeated after an `OutOfMemoryError`. Those of each tick use no streams, which would stay
/// interpreted for the whole first batch.
///
/// @param <C> the type that represents calls
public final class ProcessorQueue<C> {
    /// A caller that does not consent in this time loses its turns until it answers.
    private static final long ANSWER_NANOS = MILLISECONDS.toNanos(500);

    /// Longer than a burst of new calls holds the slots, before these are set aside too.
    private static final long BEGIN_NANOS = MILLISECONDS.toNanos(200);

    private final int processors;
    private final Effects<C> effects;
    private final Readings readings;
    private final WaitingLines<C> lines = new WaitingLines<>();
    private final RunningLoad load;
    private final Consents<C> consents;
    private final Exemptions exemptions;

    /// The calls that are sampled. One that only waits is left out until it is found to compute again.
    private final Set<Ticket<C>> watched = new LinkedHashSet<>();

    private final Set<Object> silentCallers = new HashSet<>();
    private final Set<FunctionProfile> limited = new LinkedHashSet<>();

    public ProcessorQueue(int processors, Effects<C> effects, Readings readings) {
        this.readings = readings;
        this.processors = processors;
        this.effects = effects;
        this.load = new RunningLoad(processors);
        this.consents = new Consents<>(processors, effects);
        this.exemptions = new Exemptions(processors, load);
    }

    // ---- the events of a call

    /// Gives a new call a processor, if it need not wait.
    public boolean tryStart(Ticket<C> ticket, long now) {
        if (ticket.function.limit.applies()) {
            watchLimit(ticket.function, now);
        }
        boolean passes = load.letsPass(ticket);
        if (!ticket.function.limit.admits(ticket, now)
                || !(passes || (!ticket.isShort() && load.roomForLong(ticket.weight()) > 0 && nextLong(now) == null))) {
            return false;
        }
        grant(ticket, passes, now);
        ticket.state = Ticket.State.RUNNING;
        return true;
    }

    public void enqueue(Ticket<C> ticket, long now) {
        watchLimit(ticket.function, now);
        if (ticket.line == null) {
            lines.add(ticket);
        }
        consents.arrived(ticket, now);
    }

    /// Records the answer to [Effects#ask].
    public void consented(Ticket<C> ticket, long now) {
        silentCallers.remove(ticket.terms.caller());
        consents.received(ticket, now);
        if (ticket.state == Ticket.State.GRANTED) {
            load.count(ticket);
            startOrAsk(ticket, now);
        }
    }

    /// Samples a call that has begun, from now on.
    ///
    /// @param since from when its next sample counts
    public void watch(Ticket<C> ticket, long since) {
        if (ticket.state == Ticket.State.WAITING) {
            ticket.state = Ticket.State.RUNNING;
            ticket.granted = since;
            exemptions.started(ticket, true, since);
        }
        if (ticket.state == Ticket.State.RUNNING && watched.add(ticket)) {
            ticket.watchFrom(since);
            load.count(ticket);
        }
    }

    /// Keeps counting a call that has an outcome, but whose function has not returned.
    public void abandon(Ticket<C> ticket, long now) {
        watch(ticket, now);
        ticket.abandoned = true;
        exemptions.ended(ticket);
    }

    /// Removes a call, whether it waits or has run.
    public void leave(Ticket<C> ticket, long now) {
        if (ticket.state == Ticket.State.OVER) {
            return;
        }
        lines.remove(ticket, false);
        consents.stopsWaiting(ticket);
        watched.remove(ticket);
        load.remove(ticket);
        exemptions.ended(ticket);
        ticket.end(now);
        ticket.endTurn(now);
        ticket.state = Ticket.State.OVER;
    }

    /// Forgets a caller that is gone.
    public void forget(Object caller) {
        consents.forget(caller);
    }

    // ---- starting

    /// Starts the calls that fit, and reports an idle processor.
    public void advance(long now) {
        while (lines.size() > 0) {
            @Nullable Ticket<C> next = nextLong(now);
            boolean passes = next == null || load.roomForLong(next.weight()) == 0;
            if (passes) {
                next = lines.first(each -> isReady(each, now) && load.letsPass(each));
            }
            if (next == null) {
                return;
            }
            NavigableSet<Ticket<C>> line = lines.lineOf(next);
            grant(next, passes, now);
            next.behind = line.size();
            startOrAsk(next, now);
            if (!next.isShort()) {
                @Nullable Ticket<C> following = nextLong(now);
                if (following != null) {
                    consents.askAhead(lines.lineOf(following), 1, now);
                }
            } else if (!line.isEmpty()) {
                consents.askAhead(line, lines.lineCount(), now);
            }
        }
        if (consents.hasOffers() && load.hasIdleProcessor()) {
            consents.offer();
        }
    }

    /// The long call whose turn it is. Smaller ones do not overtake it.
    private @Nullable Ticket<C> nextLong(long now) {
        return lines.first(each -> !each.isShort() && isReady(each, now));
    }

    private boolean isReady(Ticket<C> ticket, long now) {
        return ticket.function.limit.admits(ticket, now) && !silentCallers.contains(ticket.terms.caller());
    }

    private void grant(Ticket<C> ticket, boolean passes, long now) {
        watched.add(ticket);
        if (ticket.turn == null && ticket.function.limit.applies()) {
            watchLimit(ticket.function, now);
            ticket.turn = ticket.function.limit.turn(ticket.line == null, now);
        }
        lines.remove(ticket, true);
        ticket.grant(now);
        consents.stopsWaiting(ticket);
        exemptions.started(ticket, passes, now);
        load.count(ticket);
    }

    private void startOrAsk(Ticket<C> granted, long now) {
        if (granted.consent == Ticket.Consent.GIVEN) {
            effects.start(granted.call);
            granted.state = Ticket.State.RUNNING;
        } else {
            consents.ask(granted, now);
        }
    }

    // ---- time

    /// Finds which of the watched calls use a processor.
    public void sample(Function<C, Activity> activities, long now) {
        double speed = speed(load.active());
        silentCallers.clear();
        watched.removeIf(each -> {
            if (each.state == Ticket.State.GRANTED) {
                startOrAsk(each, now); // in case a full heap has prevented that
                if (now - each.granted >= ANSWER_NANOS) {
                    silentCallers.add(each.terms.caller());
                    load.remove(each);
                    each.endTurn(now);
                }
                return false;
            }
            each.sample(activities.apply(each.call), speed, now);
            load.count(each);
            return !each.isActive() && each.weight() == 0 && !each.abandoned && !each.isDeclared();
        });
        exemptions.look(watched, now);
        consents.expire(now);
    }

    /// Learns from the calls of a function that run without a ticket.
    ///
    /// @param number counts the node's searches for such calls
    /// @param nanos the time since the last search
    /// @param seen how many of them compute, and how many have begun
    /// @param allComputing the calls of all functions that the search has found computing
    public void sampleUnlimited(FunctionProfile function, long number, long nanos, Seen seen, int allComputing) {
        function.sampled(
                number,
                (long) (speed(load.active() + allComputing) * nanos * seen.computing),
                seen.computing,
                seen.begun);
    }

    /// The calls of one function in a search.
    public record Seen(int computing, int begun) {}

    private double speed(int computing) {
        return (double) processors / Math.max(processors, computing);
    }

    /// Whether an early sample is likely to find a free processor for a call that waits.
    public boolean needsSampleSoon() {
        if (lines.size() > 0) {
            for (Ticket<C> each : watched) {
                if (!each.isLong() && each.counted.weight() > 0 && each.function.oftenWaits() && !each.isDeclared()) {
                    return true;
                }
            }
        }
        return false;
    }

    // ---- the limits of functions

    /// Adjusts the limits of the functions whose calls run or wait. Called every tick.
    public void adjustLimits(long now) {
        boolean someCompute = anyLimitedComputes();
        limited.removeIf(each -> !each.limit.tick(each, readings, someCompute, now));
    }

    private boolean anyLimitedComputes() {
        for (FunctionProfile each : limited) {
            if (each.computes()) {
                return true;
            }
        }
        return false;
    }

    /// The functions whose limits may have to grow.
    public Set<FunctionProfile> mayGrow() {
        Set<FunctionProfile> functions = new HashSet<>();
        for (FunctionProfile each : limited) {
            if (each.limit.mayGrow()) {
                functions.add(each);
            }
        }
        return functions;
    }

    private void watchLimit(FunctionProfile function, long now) {
        if (!function.limit.isWatched()) {
            limited.add(function);
            function.limit.watch(processors, readings.usedHeap(), now);
        }
    }

    /// Halves the number of calls of a function that run at once.
    ///
    /// @param running how many ran when the heap was full
    /// @param gotError whether one of them got the error
    /// @return the new limit
    public int heapWasFull(FunctionProfile function, int running, boolean gotError, long now) {
        watchLimit(function, now);
        return function.limit.halve(running, gotError, now);
    }

    /// Counts a call that has begun without a turn.
    public ConcurrencyLimit.Turn countRunning(FunctionProfile function, long now) {
        return function.limit.turn(false, now);
    }

    // ---- reading

    /// How many calls the node should pull from a store, as they would start at once or within moments.
    ///
    /// @param declared the processors that each declares, or 0
    /// @param passLimit as [Ticket#passLimit]
    public int roomToPull(FunctionProfile function, int declared, boolean passLimit, long now) {
        int withinLimit = function.limit.room(processors, passLimit);
        if (declared == 0 && !function.computes()) {
            return withinLimit;
        }
        int room;
        if (declared == 0 && function.isShort()) {
            boolean moves = load.hasRoomForShort(function) || now - function.lastStart < Consents.KEPT_NANOS;
            room = moves ? consents.callsAhead(function) : 0;
        } else {
            room = nextLong(now) == null ? load.roomForLong(Math.max(1, declared) * Ticket.PROCESSOR) : 0;
        }
        room = Math.max(room - function.waiting, declared == 0 && load.letsPass(function, true) ? 1 : 0);
        return Math.min(withinLimit, room);
    }

    /// Whether samples and the passing of time would change nothing.
    public boolean isIdle() {
        return watched.isEmpty() && lines.size() == 0 && limited.isEmpty() && !consents.hasOffers();
    }

    /// Whether so many short calls waited behind one when it started that its outcome is in no hurry.
    public boolean manyFollow(Ticket<C> ticket) {
        return ticket.isShort() && ticket.behind > 2 * consents.callsAhead(ticket.function);
    }

    /// Whether the caller reckons with the start of a call.
    public boolean hasConsent(Ticket<C> ticket) {
        return ticket.consent == Ticket.Consent.GIVEN;
    }

    /// The number of calls that compute, or are about to.
    public int computing() {
        return load.active();
    }

    /// How many of these have virtual threads.
    public int computingOnCarriers() {
        return load.onCarriers();
    }

    /// The calls that wait for a processor or for a consent.
    public List<C> waiting() {
        List<C> calls = new ArrayList<>();
        watched.stream().filter(each -> each.state == Ticket.State.GRANTED).forEach(each -> calls.add(each.call));
        lines.all().forEach(line -> line.forEach(each -> calls.add(each.call)));
        return calls;
    }

    /// The calls that have held a processor for a while, and whose functions have not begun.
    public List<C> lateToBegin(long now) {
        List<C> calls = new ArrayList<>();
        for (Ticket<C> each : watched) {
            if (each.state == Ticket.State.RUNNING
                    && each.activity() == Activity.STARTS
                    && now - each.granted >= BEGIN_NANOS) {
                calls.add(each.call);
            }
        }
        return calls;
    }

    /// The abandoned calls that computed at the last sample.
    public List<C> abandoned() {
        List<C> calls = new ArrayList<>();
        for (Ticket<C> each : watched) {
            if (each.abandoned && each.activity().computes()) {
                calls.add(each.call);
            }
        }
        return calls;
    }

    /// Estimates the processor time of the waiting calls.
    ///
    /// @param atCallers how many more calls of the same function wait elsewhere; asked once for each function
    public long waitingWork(long now, ToLongFunction<C> atCallers) {
        Map<FunctionProfile, Ticket<C>> examples = new HashMap<>();
        Map<FunctionProfile, Long> running = new HashMap<>();
        for (Ticket<C> each : watched) {
            if (!each.abandoned) {
                examples.put(each.function, each);
                running.merge(each.function, each.isDeclared() ? now - each.granted : each.used(), Math::min);
            }
        }
        double sum = 0;
        for (NavigableSet<Ticket<C>> line : lines.all()) {
            examples.put(line.first().function, line.first());
            sum += meanWork(line.first(), running) * line.size();
        }
        for (Ticket<C> each : examples.values()) {
            sum += meanWork(each, running) * (double) atCallers.applyAsLong(each.call);
        }
        return (long) sum;
    }

    private double meanWork(Ticket<C> call, Map<FunctionProfile, Long> running) {
        return (double) call.function.meanWork(running.getOrDefault(call.function, 0L))
                * Math.max(1, call.terms.processors());
    }
}
