package dev.hypha.durable.internal.worker;

import dev.hypha.Placement;
import dev.hypha.core.internal.scheduling.ProcessTurn;
import dev.hypha.durable.DurableOperator;
import dev.hypha.durable.internal.data.CallKind;
import dev.hypha.durable.internal.store.Claim;
import dev.hypha.durable.internal.store.Claims;
import dev.hypha.durable.internal.store.DurableStore;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.ProcessFunction;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Chooses the queues from which a worker claims, and starts what it gets. Queues of one priority take turns, so the
/// backlog of one function does not hold up the others. Used by the worker's thread.
final class Claimer {
    private static final int KINDS_MAX = 10_000;
    private static final int BATCH_MAX = 500;
    private static final long LATE_COMMIT_MILLIS = 5_000;

    private final WorkerContext context;
    private final Runs runs;
    private final LeaseKeeper leases;
    private final Recorder recorder;
    private final ClaimSwitch claimSwitch;
    private final Map<Long, FunctionDescriptor<?, ?>> runnable = new HashMap<>();
    private final Map<Long, Optional<Queue>> queues = new HashMap<>();

    /// The queues that may have due calls.
    private final Set<Long> due = new HashSet<>();

    /// The calls that must run alone and that no worker had reserved at the last look, with their queues.
    private final Map<Long, Long> suspects = new TreeMap<>();

    private Set<String> paused = Set.of();
    private long turns;

    /// When the first call of each queue was due at the last look, less a margin for calls that commit late.
    private final Map<Long, Long> dueSince = new HashMap<>();

    private long reservedNanos;
    private long othersUntilNanos = System.nanoTime();
    private @Nullable Reservation reservation;
    private @Nullable Run suspect;

    /// What runs the calls of a queue.
    ///
    /// @param version that of the function's unit
    record Code(FunctionDescriptor<?, ?> function, Optional<String> version) {}

    /// A queue whose function this worker has, or may get with a unit.
    private static final class Queue {
        final long number;
        final CallKind kind;
        final Placement placement;
        final ClaimPause pause = new ClaimPause();
        ProcessTurn processTurn = ProcessTurn.NEW;
        long lastTurn;
        /// The most calls that the worker has run at once in this turn. Each may have needed a child.
        int childrenMax = 1;

        boolean keepsProcessTurn(int running, long now) {
            childrenMax = Math.max(childrenMax, running);
            processTurn = processTurn.withCall(now);
            if (processTurn.goesOn(childrenMax, now)) {
                return true;
            }
            processTurn = ProcessTurn.NEW;
            childrenMax = 1;
            return false;
        }

        Queue(CallKind kind) {
            this.number = kind.queue();
            this.kind = kind;
            this.placement = kind.readPlacement();
        }
    }

    /// A queue with the code that runs its calls now. It is not kept, as another version may become active.
    private record Source(Queue queue, Code code) {
        /// The stored placement, with the needs that the function has declared only since.
        Placement placement() {
            Placement all = queue.placement;
            for (var need :
                    code.function.callOptions().placement().rules().resources().entrySet()) {
                if (!all.rules().resources().containsKey(need.getKey())) {
                    all = all.requiring(need.getKey(), need.getValue());
                }
            }
            return all;
        }
    }

    /// A call that must run alone, for which this worker lets its other calls end.
    private record Reservation(long lease, long seq, Source source) {}

    /// How claiming has ended.
    enum Result {
        /// Nothing is due, or no slot is free.
        DONE,
        /// More can be claimed at once.
        MORE,
        /// Calls are due and slots are free, but the node has no room. Nothing tells when it has.
        NO_ROOM
    }

    Claimer(WorkerContext context, Runs runs, LeaseKeeper leases, Recorder recorder) {
        this.context = context;
        this.runs = runs;
        this.leases = leases;
        this.recorder = recorder;
        this.claimSwitch = ClaimSwitch.of(context.host());
        context.host().runnable().forEach(each -> runnable.put(each.id(), each));
    }

    /// May be called by any thread.
    boolean hasRoomFor(long function) {
        @Nullable FunctionDescriptor<?, ?> known = runnable.get(function);
        return known != null
                && claimSwitch.claimsAll()
                && !context.host().holdsCalls()
                && context.host().room(known, known.callOptions().placement()) > 0;
    }

    /// Learns from the runs that have ended whether the node starts what is claimed.
    void ended(Recorder.Effects effects) {
        effects.notStarted().forEach(queue -> pauseOf(queue).ifPresent(it -> it.notStarted(System.nanoTime())));
        effects.ran().forEach(queue -> pauseOf(queue).ifPresent(ClaimPause::end));
    }

    private Optional<ClaimPause> pauseOf(long queue) {
        return queues.getOrDefault(queue, Optional.empty()).map(it -> it.pause);
    }

    void mayHaveCalls(long queue) {
        due.add(queue);
    }

    int dueQueues() {
        return due.size();
    }

    boolean mayAllHaveCalls(Set<Long> queues) {
        return due.containsAll(queues);
    }

    /// Takes over what the store has told.
    void update(Claims.Look look) {
        paused = look.paused();
        due.clear();
        dueSince.clear();
        look.queues().forEach((queue, first) -> {
            dueSince.put(queue, Math.min(first, look.now() - LATE_COMMIT_MILLIS));
            if (first <= look.now()) {
                due.add(queue);
            }
        });
        suspects.clear();
        suspects.putAll(look.suspects());
    }

    /// Tried before each claim, because during a batch that computes, the node has room only at that moment.
    private void reserveSuspect(DurableStore store, long lease) {
        boolean othersHaveTurn = !due.isEmpty() && System.nanoTime() - othersUntilNanos < 0;
        if (reservation != null || suspect != null || suspects.isEmpty() || othersHaveTurn) {
            return;
        }
        for (var each : new TreeMap<>(suspects).entrySet()) {
            Optional<Source> source = sourceOf(store, each.getValue()).filter(it -> !isPaused(it));
            if (source.isPresent() && room(source.get()) == 0) {
                continue;
            }
            suspects.remove(each.getKey());
            if (source.isPresent() && store.claims().reserve(lease, each.getKey())) {
                reservedNanos = System.nanoTime();
                reservation = new Reservation(lease, each.getKey(), source.get());
                return;
            }
        }
    }

    /// Whether the store should be asked again, because a call that ran alone has made room for the next.
    boolean takeSuspectEnded() {
        boolean ended = suspect != null && !suspect.waits().hasSlot();
        if (ended) {
            suspect = null;
            // The other calls get as much time as the suspect has cost them.
            long now = System.nanoTime();
            othersUntilNanos = now + Math.max(now - reservedNanos, Worker.POLL_NANOS);
        }
        return ended;
    }

    /// Makes the reservations in the store and here the same.
    void reconcile(DurableStore store, long lease, Set<Long> reserved) {
        if (reservation != null && !reserved.contains(reservation.seq())) {
            reservation = null;
        }
        for (long seq : reserved) {
            if (reservation == null || reservation.seq() != seq) {
                store.claims().unreserve(lease, seq);
            }
        }
    }

    Result claim(DurableStore store, long lease) {
        if (!claimSwitch.claimsAll()) {
            reservation = null; // the next reconciliation frees it in the store
            return due.isEmpty() ? Result.DONE : claimOwn(store, lease);
        } else if (context.host().holdsCalls()) {
            return due.isEmpty() ? Result.DONE : Result.NO_ROOM;
        }
        reserveSuspect(store, lease);
        return reservation != null ? claimAlone(store, reservation) : claimDue(store, lease, Optional.empty());
    }

    private Result claimOwn(DurableStore store, long lease) {
        long[] own = claimSwitch.ownCalls(store);
        return own.length == 0 ? Result.DONE : claimDue(store, lease, Optional.of(own));
    }

    /// @param among the only calls that may start, unless all may
    private Result claimDue(DurableStore store, long lease, Optional<long[]> among) {
        List<Source> order = new ArrayList<>();
        for (long queue : List.copyOf(due)) {
            sourceOf(store, queue).filter(it -> !isPaused(it)).ifPresentOrElse(order::add, () -> due.remove(queue));
        }
        order.sort(Comparator.<Source>comparingInt(it -> -it.queue.kind.priority())
                .thenComparingLong(it -> it.queue.lastTurn));
        Result result = Result.DONE;
        for (Source source : order) {
            int room = room(source);
            int free = runs.takeFreeSlots();
            if (free == 0) {
                return Result.DONE;
            }
            int wanted = Math.min(Math.min(free, room), BATCH_MAX);
            runs.returnSlots(free - wanted);
            if (wanted == 0) {
                result = Result.NO_ROOM;
            } else if (claimFrom(store, lease, source, wanted, among) < wanted) {
                due.remove(source.queue.number);
            } else { // the next turn chooses again, before a queue of a lower priority takes a slot
                return wanted < free ? Result.MORE : Result.DONE;
            }
        }
        return result;
    }

    /// @param slots those that are taken for the calls
    private int claimFrom(DurableStore store, long lease, Source source, int slots, Optional<long[]> among) {
        if (!(source.code.function instanceof ProcessFunction
                && source.queue.keepsProcessTurn(runs.running() + slots, System.nanoTime()))) {
            source.queue.lastTurn = ++turns;
        }
        int started = 0;
        try {
            long queue = source.queue.number;
            List<Claim> claims = among.isPresent()
                    ? store.claims().claimAmong(as(lease, source), queue, among.get(), slots)
                    : store.claims().claim(as(lease, source), queue, dueSince.getOrDefault(queue, 0L), slots);
            for (Claim claim : claims) {
                Run run = new Run(runs, queue, claim, source.code, 1);
                started++;
                start(run, lease, source, among.isPresent());
            }
            return started;
        } finally {
            runs.returnSlots(slots - started);
        }
    }

    private Result claimAlone(DurableStore store, Reservation reserved) {
        if (!runs.takeAllSlots()) {
            return Result.DONE;
        }
        reservation = null;
        int unused = context.concurrency();
        try {
            recorder.recordNotes(store); // so that a crash does not count against the calls that only wait
            var _ = recorder.recordReports(store);
            for (Claim claim : store.claims().claimReserved(as(reserved.lease(), reserved.source()), reserved.seq())) {
                Run run = new Run(runs, reserved.source().queue.number, claim, reserved.source().code, unused);
                unused = 0;
                suspect = run;
                start(run, reserved.lease(), reserved.source(), false);
                return Result.DONE;
            }
            store.claims().unreserve(reserved.lease(), reserved.seq());
            return Result.MORE;
        } finally {
            runs.returnSlots(unused);
        }
    }

    /// The run is in the table before the lease is checked, so a lapse either stops it or prevents its start.
    /// Placement and switch are checked again, because a slow claim may bring calls that were submitted later.
    private void start(Run run, long lease, Source source, boolean isOwn) {
        runs.add(run);
        run.start(() -> leases.current().equals(OptionalLong.of(lease))
                && (isOwn || claimSwitch.claimsAll())
                && context.host().admits(source.queue.placement));
    }

    private Claims.Claimant as(long lease, Source source) {
        return new Claims.Claimant(
                lease,
                context.node().name(),
                source.queue.kind.function(),
                source.code.function.traits().idempotent());
    }

    private int room(Source source) {
        int room = context.host().room(source.code.function, source.placement());
        if (room == 0) {
            source.queue.pause.end(); // the node knows now that it is full, so its next report of room is believed
        }
        return source.queue.pause.lasts(System.nanoTime()) ? 0 : room;
    }

    private boolean isPaused(Source source) {
        return paused.contains(source.queue.kind.function()) || paused.contains(DurableOperator.ALL_FUNCTIONS);
    }

    /// Returns empty if the queue has no calls, or this worker lacks their function.
    private Optional<Source> sourceOf(DurableStore store, long queue) {
        if (!queues.containsKey(queue)) {
            if (queues.size() == KINDS_MAX) {
                queues.clear();
            }
            store.claims().kindOf(queue).ifPresent(kind -> {
                boolean mayRun = !kind.unit().isEmpty() || runnable.containsKey(kind.functionId());
                queues.put(queue, mayRun ? Optional.of(new Queue(kind)) : Optional.empty());
            });
        }
        return queues.getOrDefault(queue, Optional.empty())
                .flatMap(known -> codeOf(known.kind).map(code -> new Source(known, code)));
    }

    private Optional<Code> codeOf(CallKind kind) {
        if (kind.unit().isEmpty()) {
            return Optional.ofNullable(runnable.get(kind.functionId())).map(it -> new Code(it, Optional.empty()));
        }
        return context.units()
                .ifLoaded(kind.unit())
                .flatMap(unit -> Optional.<FunctionDescriptor<?, ?>>ofNullable(
                                unit.catalogues().function(kind.functionId()))
                        .filter(function -> function.name().equals(kind.function())) // rights go by the name
                        .map(function -> new Code(function, Optional.of(unit.version()))));
    }
}
