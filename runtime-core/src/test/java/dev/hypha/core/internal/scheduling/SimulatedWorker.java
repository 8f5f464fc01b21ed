package dev.hypha.core.internal.scheduling;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.spi.NeedResources;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// One node with a heap of 1,000 MB, in virtual time. Its calls are lists of steps that wait, compute, allocate, or use
/// a pool of ten connections or the lock of an account.
final class SimulatedWorker extends IgnoredEffects<SimulatedWorker.Call> implements Readings {
    private static final int TICK_MILLIS = 20;
    private static final int CONNECTIONS = 10;

    sealed interface Step {}

    record Waits(int millis) implements Step {}

    record Computes(int millis) implements Step {}

    record RunsProgram(int millis) implements Step {}

    record Queries(int millis) implements Step {}

    record Books(int account, int millis) implements Step {}

    record Polls(BooleanSupplier condition) implements Step {}

    /// The first step of a call whose arguments take time.
    record Decodes(int millis) implements Step {}

    record Allocates(int megabytes) implements Step {}

    record KeepsPerThread(int megabytes) implements Step {}

    /// Spawns children on this node, and waits for them.
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Spawns(Function function, int count, Step... steps) implements Step {}

    record WaitsUntil(BooleanSupplier condition) implements Step {}

    /// A function, and what its calls have met.
    static final class Function {
        final FunctionProfile profile;

        int running;
        int mostAtOnce;
        int longestDelay;
        int lastEnd;

        Function() {
            this(false);
        }

        Function(boolean pooled) {
            profile = new FunctionProfile("work", false, pooled);
        }
    }

    final class Call {
        private final Function function;
        private final Deque<Step> steps;
        final Ticket<Call> ticket;
        private final int arrived = millis;
        private double done;
        private boolean hasNewThread;

        private int megabytes;
        private long started;
        int ended;

        private final @Nullable Call parent;
        private int children;

        private Call(Function function, List<Step> steps, @Nullable Call parent) {
            this.parent = parent;
            this.function = function;
            this.steps = new ArrayDeque<>(steps);
            this.ticket = parent == null
                    ? Tickets.ofRoot(this, function.profile, caller, 0, ++sequence, needs)
                    : new Ticket<>(
                            this,
                            function.profile,
                            own,
                            parent.ticket.place.ofChildren(),
                            0,
                            ++sequence,
                            needsOfChildren);
        }
    }

    private record Answer(Call call, int millis) {}

    final CallQueue<Call> queue;
    final List<String> warnings = new ArrayList<>();

    /// The rules that have decided a period, and the changes of state as `Growing to Held`.
    final Set<LimitRule> rules = EnumSet.noneOf(LimitRule.class);

    final Set<String> transitions = new TreeSet<>();
    private final Map<FunctionProfile, LimitState> states = new HashMap<>();
    private final Caller caller = new Caller("caller", Caller.Kind.PEER, 1);
    private final Caller own = new Caller("own", Caller.Kind.OWN, 2);
    private long sequence;
    private final int processors;
    private final List<Call> running = new ArrayList<>();
    private final Deque<Answer> asked = new ArrayDeque<>();
    private int open;
    int millis;
    int megabytes = 30;
    int mostMegabytes;

    /// Whether the application fills 100 MB with garbage between two collections.
    boolean makesGarbage;

    /// New objects count as live only when they have filled this much.
    int youngMegabytes = 1;

    /// Until this time, calls that compute load classes.
    int loadsClassesUntil;

    boolean programsFillMemory;
    boolean ticks = true;
    int roundTrip;

    // For each new call.
    int within;
    Needs needs = Needs.SLOT;
    Needs needsOfChildren = Needs.SLOT;

    SimulatedWorker(int processors) {
        this(processors, 10_000);
    }

    SimulatedWorker(int processors, int slots) {
        this.processors = processors;
        this.queue = new CallQueue<>(
                new CallQueue.Capacity(
                        slots, 1_000_000, processors, Map.of("licence", 1_000L, NeedResources.MEMORY, 750L << 20)),
                this,
                this,
                _ -> true);
        if (slots < 10_000) {
            queue.limits.noteOwnConcurrency();
        }
    }

    long now() {
        return MILLISECONDS.toNanos(millis);
    }

    List<Call> spawn(Function function, int count, Step... steps) {
        return spawn(null, function, count, steps);
    }

    private List<Call> spawn(@Nullable Call parent, Function function, int count, Step... steps) {
        List<Call> calls = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Call call = new Call(function, List.of(steps), parent);
            open++;
            if (within > 0) {
                call.ticket.dueIn(MILLISECONDS.toNanos(within));
            }
            assertTrue(queue.enter(call.ticket, false, now()));
            calls.add(call);
        }
        return calls;
    }

    void finish() {
        for (int end = millis + 1_000_000; open > 0; pass(1)) {
            assertTrue(millis < end, "the calls do not end");
        }
    }

    void pass(int time) {
        for (int i = 0; i < time; i++) {
            millis++;
            work();
            if (ticks && millis % TICK_MILLIS == 0) {
                running.stream()
                        .filter(each -> each.steps.peek() instanceof Computes)
                        .forEach(this::measure);
                queue.tick(
                        each -> each.steps.peek() instanceof Computes ? Activity.COMPUTES : Activity.WAITS,
                        true,
                        now());
                queue.limits.limited.forEach(this::noteLimit);
            }
            for (queue.advance(now()); !asked.isEmpty() && asked.element().millis <= millis; queue.advance(now())) {
                queue.consented(asked.remove().call.ticket, now());
            }
        }
    }

    private void noteLimit(FunctionProfile function) {
        LimitState state = function.limit.state();
        LimitState before = states.put(function, state);
        if (before != null && before.getClass() != state.getClass()) {
            transitions.add(before.getClass().getSimpleName() + " to "
                    + state.getClass().getSimpleName());
        }
        function.limit.lastRule().ifPresent(rules::add);
    }

    /// A node measures a call of a function that is not known to compute only when it finds it computing.
    private void measure(Call call) {
        queue.processors.watch(
                call.ticket, call.started, now() - call.started > MILLISECONDS.toNanos(TICK_MILLIS), now());
    }

    private long busy() {
        int busy = 0;
        for (Call each : running) {
            busy += each.steps.peek() instanceof Computes || each.steps.peek() instanceof RunsProgram ? 1 : 0;
        }
        return busy;
    }

    private void work() {
        double speed = (double) processors / Math.max(processors, busy());
        int connections = 0;
        Set<Integer> locked = new HashSet<>();
        for (int i = 0, begun = running.size(); i < begun; i++) {
            Call call = running.get(i);
            boolean isDone = switch (call.steps.element()) {
                case Waits(int time) -> advance(call, 1) >= time;
                case Decodes(int time) -> {
                    boolean isRead = advance(call, 1) >= time;
                    if (isRead) {
                        call.ticket.begins(now());
                    }
                    yield isRead;
                }
                case Computes(int time) -> advance(call, speed) >= time;
                case RunsProgram(int time) -> advance(call, speed) >= time;
                case Queries(int time) -> connections++ < CONNECTIONS && advance(call, 1) >= time;
                case Books(int account, int time) -> locked.add(account) && advance(call, 1) >= time;
                case Spawns children -> awaitChildren(call, children);
                case Polls(var condition) -> condition.getAsBoolean();
                case WaitsUntil(var condition) -> condition.getAsBoolean();
                case KeepsPerThread(int size) -> {
                    megabytes += call.hasNewThread ? size : 0;
                    yield true;
                }
                case Allocates(int size) -> {
                    call.megabytes += size;
                    megabytes += size;
                    yield true;
                }
            };
            if (isDone) {
                call.steps.remove();
                call.done = 0;
            }
        }
        mostMegabytes = Math.max(mostMegabytes, megabytes);
        running.removeIf(call -> call.steps.isEmpty() && end(call));
    }

    /// Does what a node's admission does for a parent.
    private boolean awaitChildren(Call parent, Spawns step) {
        if (advance(parent, 1) == 1) {
            parent.children = step.count();
            parent.function.profile.spawnsChild(step.function().profile);
            spawn(parent, step.function(), step.count(), step.steps());
            parent.ticket.waitsForChildren(now());
            queue.slots.giveBack();
        } else if (parent.children == 0) {
            queue.slots.takeAgain();
            return true;
        }
        return false;
    }

    private static double advance(Call call, double time) {
        call.done += time;
        return call.done;
    }

    private boolean end(Call call) {
        queue.leave(call.ticket, now());
        megabytes -= call.megabytes;
        call.function.running--;
        call.function.lastEnd = millis;
        open--;
        if (call.parent != null) {
            call.parent.children--;
        }
        call.ended = millis;
        queue.slots.giveBack();
        return true;
    }

    @Override
    public void start(Call call) {
        Function function = call.function;
        running.add(call);
        call.hasNewThread = function.running == function.mostAtOnce;
        call.started = now();
        function.mostAtOnce = Math.max(function.mostAtOnce, ++function.running);
        function.longestDelay = Math.max(function.longestDelay, millis - call.arrived);
        if (!(call.steps.peek() instanceof Decodes)) {
            call.ticket.begins(now());
        }
    }

    @Override
    public void ask(Call call) {
        asked.add(new Answer(call, millis + roundTrip));
    }

    @Override
    public void warnOfLimit(Call call, ConcurrencyLimit.Reached limit) {
        warnings.add(limit.reason());
    }

    @Override
    public HeapBytes heap() {
        return new HeapBytes((long) (megabytes - megabytes % youngMegabytes) << 20, usedHeap(), 1_000L << 20);
    }

    @Override
    public long usedHeap() {
        return (megabytes + (makesGarbage ? millis % 700 / 7L : 0)) << 20;
    }

    @Override
    public boolean loadsClasses(FunctionProfile function) {
        return millis < loadsClassesUntil
                && running.stream()
                        .anyMatch(each ->
                                each.function.profile.equals(function) && each.steps.peek() instanceof Computes);
    }

    @Override
    public boolean isCold() {
        return millis < loadsClassesUntil;
    }

    @Override
    public boolean lacksCarriers() {
        return busy() > processors;
    }

    @Override
    public Programs programsOf(FunctionProfile function) {
        if (running.stream()
                .noneMatch(
                        each -> each.function.profile.equals(function) && each.steps.peek() instanceof RunsProgram)) {
            return Programs.NONE;
        }
        if (programsFillMemory) {
            return Programs.USE_ALL_MEMORY;
        }
        if (busy() > processors) {
            return Programs.EXCEED_PROCESSORS;
        }
        return busy() >= processors ? Programs.USE_ALL_PROCESSORS : Programs.HAVE_ROOM;
    }

    @Override
    public Blocker blockerOf(FunctionProfile function) {
        List<Step> steps = running.stream()
                .filter(each -> each.function.profile.equals(function))
                .map(each -> each.steps.element())
                .toList();
        if (steps.stream().allMatch(WaitsUntil.class::isInstance)) {
            return Blocker.SHARED;
        }
        return steps.stream().allMatch(each -> each instanceof Polls || each instanceof Waits)
                ? Blocker.UNKNOWN
                : Blocker.OUTSIDE;
    }
}
