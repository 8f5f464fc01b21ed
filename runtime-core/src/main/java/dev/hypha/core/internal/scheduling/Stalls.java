package dev.hypha.core.internal.scheduling;

import dev.hypha.spi.NeedResources;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;

/// The escape from a queue that stands still, because running calls may wait for one that is queued. When a condition
/// has let no call through for too long, it gives way as far as it rests on a measurement or on the order. What calls
/// declare always holds. `docs/queue-internals.md` has the times.
///
/// @param <C> the type that represents calls
final class Stalls<C> {
    private static final long SHORT_PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long PAUSING_PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(1);
    static final long MEETING_PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(2);
    static final long BLOCKED_PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(8);
    private static final long LONG_PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(60);

    /// Calls that pause are let in twice as fast after this many rounds.
    private static final int PAUSING_ROUNDS = 8;

    private static final int DOUBLINGS_MAX = 6;

    private final RunningLoad<C> load;
    private final FunctionLimits<C> limits;
    private final Resources<C> resources;
    private final Readings readings;

    /// The resources whose holders all waited for calls at the last look.
    private Map<String, Resources.Standstill<C>> blocked = Map.of();

    private final List<Ticket<C>> overtaking = new ArrayList<>();
    private long lookedNanos;

    Stalls(RunningLoad<C> load, FunctionLimits<C> limits, Resources<C> resources, Readings readings) {
        this.load = load;
        this.limits = limits;
        this.resources = resources;
        this.readings = readings;
    }

    /// Lets the conditions give way that have stalled.
    ///
    /// @return the calls that may start out of turn, if they fit
    List<Ticket<C>> escape(List<Line<C>> lines, Function<C, Activity> activities, long now) {
        boolean wasFull = load.roomForLong(Usage.PROCESSOR) == 0;
        for (Usage<C> each : load.watched) {
            if (each.counted.kind() == RunningLoad.Kind.LONG
                    && each.counted.weight() > 0
                    && each.activity().computes()
                    && !each.ticket.isDeclared()
                    && isOverdue(each, wasFull, now)) {
                each.exempt(true);
                load.count(each);
            }
        }
        limits.limited.forEach(each -> each.limit.escapeStall(readings, now));
        if (lines.isEmpty() || Math.abs(now - lookedNanos) >= MEETING_PATIENCE_NANOS) {
            lookedNanos = now;
            findOvertaking(lines, activities);
        }
        overtaking.removeIf(each -> each.state != Ticket.State.WAITING);
        return overtaking;
    }

    static long doubled(long patienceNanos, int times) {
        return patienceNanos << Math.min(times, DOUBLINGS_MAX);
    }

    private boolean isOverdue(Usage<C> usage, boolean wasFull, long now) {
        FunctionProfile function = usage.function;
        long stalled = Math.min(now - load.lastLongStartNanos, now - usage.grantedNanos);
        if (usage.activity() == Activity.COMPUTES_WITH_PAUSES && wasFull) {
            long round = (long) PAUSING_ROUNDS * load.processors;
            long first = function.exempt == 0 ? 2 * function.work() : 0;
            return stalled >= first + PAUSING_PATIENCE_NANOS * round / (round + function.exempt);
        }
        if (function.isShort() && !load.hasRoomForShort(function)) {
            return now - function.lastStartNanos >= doubled(SHORT_PATIENCE_NANOS, 2 * function.exempt);
        }
        return load.roomForLong(Usage.PROCESSOR) == 0
                && stalled >= 2 * function.work() + doubled(LONG_PATIENCE_NANOS, 2 * function.exempt);
    }

    private void findOvertaking(List<Line<C>> lines, Function<C, Activity> activities) {
        overtaking.clear();
        Map<String, Resources.Standstill<C>> before = blocked;
        blocked = resources.standstills(lines, each -> activities.apply(each) == Activity.WAITS_FOR_CALLS);
        Predicate<String> hasLasted = name -> NeedResources.isNeed(name)
                && blocked.containsKey(name)
                && before.containsKey(name)
                && blocked.get(name).holders().equals(before.get(name).holders());
        for (Line<C> each : lines) {
            if (each.obstacle == Obstacle.RESOURCES
                    && each.key.resources().stream().anyMatch(hasLasted)) {
                each.tickets.stream().filter(resources::areFreeFor).forEach(overtaking::add);
            }
        }
    }
}
