package dev.hypha.core.internal.scheduling;

import dev.hypha.spi.NodeReadings;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/// The [ConcurrencyLimit]s of the functions whose calls run or wait on a node, as a condition of its [CallQueue].
///
/// @param <C> the type that represents calls
public final class FunctionLimits<C> {
    private static final long WARNING_NANOS = TimeUnit.SECONDS.toNanos(3);

    /// So that one huge batch does not take all slots of a node that has the default number.
    private static final int STARTING_MAX = 1_000;

    private final int processors;
    private final Readings readings;
    private final Effects<C> effects;
    final Set<FunctionProfile> limited = new LinkedHashSet<>();
    private boolean slowStart = true;
    private boolean hasOwnConcurrency;

    FunctionLimits(int processors, Readings readings, Effects<C> effects) {
        this.processors = processors;
        this.readings = readings;
        this.effects = effects;
    }

    /// Sets whether the limits hold before the heap was full.
    public void slowStart(boolean enabled) {
        slowStart = enabled;
    }

    /// Notes that the user has lowered the node's `concurrency`, which makes it a pool of that size.
    public void noteOwnConcurrency() {
        hasOwnConcurrency = true;
    }

    boolean arePassedBy(Needs needs) {
        return !slowStart || needs.hasMaxPerNode();
    }

    boolean admit(Ticket<C> ticket, long now) {
        return !ticket.needsTurn() || turnsOf(ticket, now).admit(ticket, now);
    }

    /// How many calls of a line wait only until their limit has grown. They keep their slots from later calls,
    /// unless those may be the children for which the calls before them wait.
    int startingSoon(Line<C> line) {
        ConcurrencyLimit limit = line.key.function().limit;
        return limit.isGrowing() && !limit.hasParents() ? Math.min(line.size(), STARTING_MAX) : 0;
    }

    /// Gives a call a turn, if its function has a limit.
    public void grant(Ticket<C> ticket, long now) {
        if (ticket.turn == null && ticket.needsTurn()) {
            turnsOf(ticket, now).grant(ticket, now);
        }
    }

    private Turns turnsOf(Ticket<C> ticket, long now) {
        ticket.function.limit.isSizedByUser =
                hasOwnConcurrency || !ticket.needs.resources().isEmpty();
        return watch(ticket.function, now).turns;
    }

    /// Adjusts the limit of a function from now on, until its calls have ended.
    public FunctionProfile watch(FunctionProfile function, long now) {
        if (!function.limit.isWatched) {
            limited.add(function);
            function.limit.watch(processors, readings.usedHeap(), now);
        }
        return function;
    }

    void adjust(List<Line<C>> lines, long now) {
        for (Line<C> each : lines) {
            if (isBottleneck(each)) {
                each.key.function().holdUpParents();
            }
        }
        boolean someCompute = false;
        for (FunctionProfile each : limited) {
            someCompute |= each.computes();
        }
        for (FunctionProfile each : limited) {
            each.limit.tick(readings, someCompute, now);
        }
        limited.removeIf(each -> !each.limit.isWatched);
        for (Line<C> each : lines) {
            each.key.function().releaseParents();
        }
    }

    /// Whether more such calls would only wait too. Parents at their limit are no proof of that: in a recursion,
    /// they would keep their own limit from growing.
    private static boolean isBottleneck(Line<?> line) {
        FunctionProfile function = line.key.function();
        return switch (line.obstacle) {
            case PROCESSOR, SLOT, CHILD, RESOURCES -> true;
            case FUNCTION_LIMIT -> !function.isParent() && (function.computes() || !function.limit.isGrowing());
            case NOT_READY, FILES, CONSENT -> false;
        };
    }

    void warnIfHeld(Line<C> line, long now) {
        FunctionProfile function = line.key.function();
        if (line.obstacle == Obstacle.FUNCTION_LIMIT
                && !function.hasWarned
                && now - line.first().arrivedNanos >= WARNING_NANOS) {
            function.limit.reached().filter(it -> it.kind().isGuess()).ifPresent(limit -> {
                effects.warnOfLimit(line.first().call, limit);
                function.hasWarned = true;
            });
        }
    }

    /// To people, a limit that stays low because all processors are in use is a lack of processors.
    Obstacle shownObstacle(Line<C> line) {
        FunctionProfile function = line.key.function();
        boolean lacksProcessor = line.obstacle == Obstacle.FUNCTION_LIMIT
                && (usesAllProcessors(function) || function.limit.reached().isEmpty());
        return lacksProcessor ? Obstacle.PROCESSOR : line.obstacle;
    }

    private boolean usesAllProcessors(FunctionProfile function) {
        return function.load >= processors * Usage.PROCESSOR;
    }

    int room(FunctionProfile function, Needs needs) {
        boolean holds = function.quick.needTurns() && (function.limit.hadFullHeap() || !arePassedBy(needs));
        return holds ? function.limit.room(processors) : Integer.MAX_VALUE;
    }

    /// The functions whose limits may have to grow.
    public Set<FunctionProfile> mayGrow() {
        Set<FunctionProfile> functions = new HashSet<>(limited);
        functions.removeIf(each -> !each.limit.mayGrow());
        return functions;
    }

    /// The limits that apply now; of a function in several units, one.
    public List<NodeReadings.Limit> readings() {
        Map<String, NodeReadings.Limit> byName = new TreeMap<>();
        for (FunctionProfile each : limited) {
            if (slowStart || each.limit.hadFullHeap()) {
                each.limit.current().ifPresent(limit -> {
                    LimitReason kind = usesAllProcessors(each) ? LimitReason.PROCESSORS : limit.kind();
                    String reason = kind.name().toLowerCase(Locale.ROOT);
                    byName.put(each.name, new NodeReadings.Limit(each.name, limit.calls(), reason));
                });
            }
        }
        return List.copyOf(byName.values());
    }

    boolean isIdle() {
        return limited.isEmpty();
    }
}
