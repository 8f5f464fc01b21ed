package dev.hypha.core.internal.scheduling;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// Samples what the running calls of a node take of its processors, and says whether another call fits beside them.
///
/// Long calls share the processors. Each short function has all of them again, so that it never waits behind long
/// calls; the operating system then shares the time. Calls of libraries and abandoned ones leave at least one
/// processor, because they may never end.
///
/// @param <C> the type that represents calls
public final class RunningLoad<C> {
    enum Kind {
        SHORT,
        LONG,
        BACKGROUND
    }

    /// What one call adds.
    record Part(Kind kind, int weight, boolean active, boolean needsCarrier) {
        static final Part NONE = new Part(Kind.SHORT, 0, false, false);
    }

    final int processors;
    private final int capacity;

    /// The calls that are sampled. One that only waits is left out until it is found to compute again.
    final Set<Usage<C>> watched = new LinkedHashSet<>();

    long lastLongStartNanos;
    private int ofShort;
    private int ofLong;
    private int ofBackground;
    private int ofPulled;
    private int ofUndeclared;
    private int active;
    private int onCarriers;

    RunningLoad(int processors) {
        this.processors = processors;
        this.capacity = processors * Usage.PROCESSOR;
    }

    // ---- who may start

    /// @param isClaimed whether an earlier long call waits, which smaller ones do not overtake
    boolean admit(Ticket<C> ticket, boolean isClaimed) {
        return !ticket.needsProcessor()
                || (!isClaimed && fitsAsLong(ticket))
                || (!ticket.isDeclared() && letsPass(ticket.function, ticket.caller.kind == Caller.Kind.STORE));
    }

    private boolean fitsAsLong(Ticket<C> ticket) {
        return !ticket.isShort() && roomForLong(ticket.weight()) > 0;
    }

    /// How many more long calls of a weight fit.
    int roomForLong(int weight) {
        return Math.max(ofLong == 0 ? 1 : 0, (capacity - ofLong - ofBackground) / weight);
    }

    boolean hasRoomForShort(FunctionProfile function) {
        return function.load + function.newWeight() <= capacity;
    }

    /// A function that may turn out to be short gets one call at a time. So do pulled calls, which cannot take turns.
    private boolean letsPass(FunctionProfile function, boolean pulled) {
        return function.isShort()
                ? hasRoomForShort(function)
                : (!function.isSurelyLong() && function.load == 0) || (pulled && ofPulled == 0);
    }

    /// @param declared the processors that each call declares, or 0
    int roomToPull(FunctionProfile function, int declared, boolean isClaimed, long now) {
        if (declared == 0 && !function.computes()) {
            return Integer.MAX_VALUE;
        }
        int room;
        if (declared == 0 && function.isShort()) {
            boolean moves = hasRoomForShort(function) || now - function.lastStartNanos < Consents.KEPT_NANOS;
            room = moves ? shortCallsIn(Consents.AHEAD_MIN_NANOS, function) : 0;
        } else {
            room = isClaimed ? 0 : roomForLong(Math.max(1, declared) * Usage.PROCESSOR);
        }
        return Math.max(room - function.waiting, declared == 0 && letsPass(function, true) ? 1 : 0);
    }

    /// How many calls of a short function the processors serve in a time.
    int shortCallsIn(long nanos, FunctionProfile function) {
        return (int) Math.ceilDiv(processors * nanos, Math.max(function.work(), FunctionProfile.WORK_MIN_NANOS));
    }

    // ---- the events of a call

    void grant(Ticket<C> ticket, long now) {
        if (ticket.needsProcessor()) {
            lastLongStartNanos = fitsAsLong(ticket) ? now : lastLongStartNanos;
            Usage<C> usage = usageOf(ticket, ticket.function.workAfterWait(), now);
            watched.add(usage);
            count(usage);
        }
    }

    private Usage<C> usageOf(Ticket<C> ticket, long owed, long now) {
        @Nullable Usage<C> usage = ticket.usage;
        if (usage == null) {
            usage = new Usage<>(ticket, owed, now);
            ticket.usage = usage;
            ticket.function.lastStartNanos = now;
        }
        return usage;
    }

    /// Samples a call that has begun, from now on.
    ///
    /// @param hasWaited whether a search has found it blocked since it began
    /// @param since from when its next sample counts
    public void watch(Ticket<C> ticket, long beganNanos, boolean hasWaited, long since) {
        if (ticket.usage == null) {
            usageOf(ticket, 0, since).begins(beganNanos, hasWaited);
        }
        Usage<C> usage = usageOf(ticket, 0, since);
        if (watched.add(usage)) {
            usage.watchFrom(since);
            count(usage);
        }
    }

    void leave(Ticket<C> ticket, long now) {
        @Nullable Usage<C> usage = ticket.usage;
        if (usage != null) {
            ticket.usage = null;
            watched.remove(usage);
            add(usage, -1);
            usage.exempt(false);
            usage.end(now);
        }
    }

    /// Counts a call as it is now.
    void count(Usage<C> usage) {
        Kind kind = usage.abandoned || usage.function.isBackground()
                ? Kind.BACKGROUND
                : usage.isShort() ? Kind.SHORT : Kind.LONG;
        Part part = new Part(kind, usage.weight(), usage.isActive(), usage.needsCarrier());
        add(usage, -1);
        usage.counted = part;
        add(usage, 1);
    }

    private void add(Usage<C> usage, int sign) {
        Part part = usage.counted;
        int weight = sign * part.weight;
        switch (part.kind) {
            case SHORT -> ofShort += weight;
            case LONG -> ofLong += weight;
            case BACKGROUND -> ofBackground += weight;
        }
        if (part.kind != Kind.BACKGROUND) {
            usage.function.load += weight;
            usage.function.active += part.active ? sign : 0;
            ofPulled += usage.ticket.caller.kind == Caller.Kind.STORE ? weight : 0;
        }
        ofUndeclared += usage.ticket.isDeclared() ? 0 : weight;
        active += part.active ? sign : 0;
        onCarriers += part.needsCarrier ? sign : 0;
    }

    // ---- samples

    /// Finds which of the watched calls use a processor.
    public void sample(Function<C, Activity> activities, long now) {
        double speed = speed(0);
        watched.removeIf(each -> {
            each.sample(activities.apply(each.ticket.call), speed, now);
            count(each);
            return !each.isActive() && each.weight() == 0 && !each.abandoned && !each.ticket.isDeclared();
        });
    }

    /// The part of a processor that each computing call has.
    ///
    /// @param unwatched how many compute beside those that are sampled
    public double speed(int unwatched) {
        return (double) processors / Math.max(processors, active + unwatched);
    }

    // ---- reading

    boolean mayBeFreeSoon() {
        if (ofUndeclared == 0) {
            return false; // each change of the queue asks, and a large node watches many calls
        }
        for (Usage<C> each : watched) {
            if (!each.isLong() && each.counted.weight > 0 && each.function.oftenWaits() && !each.ticket.isDeclared()) {
                return true;
            }
        }
        return false;
    }

    boolean hasIdleProcessor() {
        return ofShort + ofLong == 0 || ofShort + ofLong + ofBackground + Usage.PROCESSOR <= capacity;
    }

    boolean isIdle() {
        return watched.isEmpty();
    }

    /// The number of calls that compute, or are about to, without abandoned ones.
    public int computing() {
        return Math.max(0, active - abandoned().size());
    }

    /// The number of calls that compute on virtual threads, or are likely to, with abandoned ones.
    public int computingOnCarriers() {
        return onCarriers;
    }

    /// The abandoned calls that computed at the last sample.
    public List<C> abandoned() {
        List<C> calls = new ArrayList<>();
        for (Usage<C> each : watched) {
            if (each.abandoned && each.activity().computes()) {
                calls.add(each.ticket.call);
            }
        }
        return calls;
    }

    long workOf(List<Line<C>> lines, ToLongFunction<C> atCallers, long now) {
        Map<FunctionProfile, Ticket<C>> examples = new HashMap<>();
        Map<FunctionProfile, Long> running = new HashMap<>();
        for (Usage<C> each : watched) {
            if (!each.abandoned) {
                examples.put(each.function, each.ticket);
                running.merge(
                        each.function, each.ticket.isDeclared() ? now - each.grantedNanos : each.used(), Math::min);
            }
        }
        double sum = 0;
        for (Line<C> line : lines) {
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
                * Math.max(1, call.needs.processors());
    }
}
