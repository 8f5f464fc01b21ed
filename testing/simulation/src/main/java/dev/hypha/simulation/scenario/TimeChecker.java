package dev.hypha.simulation.scenario;

import dev.hypha.simulation.engine.Scheduler;
import dev.hypha.simulation.engine.Trace;
import dev.hypha.testkit.internal.mix.CallEvent;
import dev.hypha.testkit.internal.mix.CallEvent.Kind;
import dev.hypha.testkit.internal.mix.CallHistory;
import dev.hypha.testkit.internal.mix.Circumstances.Trouble;
import dev.hypha.testkit.internal.mix.Feature;
import dev.hypha.testkit.internal.mix.Invariant;
import dev.hypha.testkit.internal.mix.Mix;
import dev.hypha.testkit.internal.mix.Plan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Checks the invariants that need exact times, which only a simulation has.
final class TimeChecker {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();
    private static final int FAILURES_TO_SKIP = 3;

    private final Trace trace = Scheduler.current().trace();
    private final long now = System.nanoTime();
    private final Journal journal;
    private final Map<String, CallHistory> calls;
    private final List<NodeProcess> workers;
    private final List<Run> runs = new ArrayList<>();

    private record Run(CallHistory call, String process, long from, long to) {}

    TimeChecker(Map<String, CallHistory> calls, Journal journal, List<NodeProcess> workers) {
        this.journal = journal;
        this.calls = calls;
        this.workers = workers;
        for (CallHistory call : calls.values()) {
            for (CallEvent start : call.all(Kind.STARTED)) {
                runs.add(new Run(
                        call,
                        start.node(),
                        start.nanos(),
                        call.end(start).map(CallEvent::nanos).orElse(now)));
            }
        }
    }

    void check() {
        runs.forEach(this::checkBans);
        runs.forEach(this::checkTimeLimit);
        workers.forEach(this::checkSlots);
        for (CallHistory call : calls.values()) {
            checkDeadline(call);
            if (!journal.around(call, calls).any(Trouble.SILENCE, Trouble.BROKEN_CONNECTION, Trouble.CUT_OFF)) {
                checkAbandoning(call);
                checkCancellation(call);
                checkInterrupt(call);
            }
            if (Set.of(Trouble.CLOSED_CALLER).containsAll(journal.incidents.during(call))
                    && !call.plan().has(Feature.KEYS)) {
                if (!journal.incidents.interrupted(call)) {
                    checkWait(call);
                }
                checkRetryPauses(call);
            }
        }
    }

    private void checkBans(Run run) {
        long spawned = run.call.events().getFirst().nanos();
        for (Journal.Ban ban : journal.bans) {
            boolean exempt = run.call.plan().has(ban.kind() == Trouble.FENCE ? Feature.RETRIES : Feature.NON_BLOCKING);
            if (!exempt && ban.process().equals(run.process) && spawned > ban.fromNanos() && run.from < ban.toNanos()) {
                trace.violated(run.call.violates(Invariant.ADMISSION, "started in spite of a " + ban.kind()));
            }
        }
    }

    /// Counts only the functions that keep their slots for as long as they run.
    private void checkSlots(NodeProcess worker) {
        List<Run> there = runs.stream()
                .filter(run -> run.process.equals(worker.name))
                .filter(run -> Stream.of(Feature.NESTED, Feature.CHANNELS, Feature.NON_BLOCKING, Feature.STUBBORN)
                        .noneMatch(run.call.plan()::has))
                .filter(run -> !run.call.plan().isWriter())
                .toList();
        for (Run run : there) {
            if (there.stream()
                            .filter(other -> other.from <= run.from && run.from < other.to)
                            .count()
                    > worker.slots) {
                trace.violated(run.call.violates(Invariant.ADMISSION, "started without a free slot"));
            }
        }
    }

    /// A failure for which its node may be blamed needs no pause, and does not lengthen the later ones.
    private void checkRetryPauses(CallHistory call) {
        int excused = 0;
        for (CallEvent thrown : call.all(Kind.THROWS)) {
            if (maySkip(call, thrown.node(), thrown.nanos())) {
                excused++;
                continue;
            }
            Duration pause = call.plan().retryPolicy().pauseBefore(thrown.attempt() + 1 - excused);
            if (call.all(Kind.STARTED).stream()
                    .anyMatch(next -> next.task().equals(thrown.task())
                            && next.attempt() == thrown.attempt() + 1
                            && next.nanos() < thrown.nanos() + pause.toNanos())) {
                trace.violated(call.violates(Invariant.PAUSES, "was retried before its pause"));
            }
        }
    }

    /// Whether a caller has seen enough failures on a node to skip it, and to blame it for the next one.
    private boolean maySkip(CallHistory call, String node, long nanos) {
        return calls.values().stream()
                        .filter(other -> callerOf(other).equals(callerOf(call)))
                        .flatMap(other -> other.all(Kind.THROWS).stream())
                        .filter(thrown -> thrown.node().equals(node) && thrown.nanos() <= nanos)
                        .count()
                >= FAILURES_TO_SKIP;
    }

    private static String callerOf(CallHistory call) {
        return call.events().getFirst().node();
    }

    private void checkTimeLimit(Run run) {
        Plan plan = run.call.plan();
        if (plan.has(Feature.TIME_LIMITS)
                && !plan.has(Feature.NESTED) // the end of its scope waits for the children
                && !journal.killed.contains(run.process)
                && run.call.all(Kind.STOPPED).isEmpty()
                && run.to - run.from > plan.timeLimit().toNanos() + SECOND) {
            trace.violated(run.call.violates(Invariant.STOPPING, "was not interrupted a second after its time limit"));
        }
    }

    private void checkDeadline(CallHistory call) {
        for (CallEvent spawn : call.all(Kind.SPAWNED)) {
            if (call.plan().has(Feature.DEADLINES)
                    && nanosToOutcome(call, spawn) > call.plan().deadline().toNanos() + SECOND) {
                trace.violated(call.violates(Invariant.STOPPING, "no outcome a second after its deadline"));
            }
        }
    }

    private void checkCancellation(CallHistory call) {
        long limit = SECOND
                + (call.all(Kind.STARTED).isEmpty() ? 0 : Mix.GRACE.toNanos())
                + (journal.incidents.interrupted(call) ? SECOND / 2 : 0); // the caller first waits for a second
        for (CallEvent cancel : call.all(Kind.CANCELLED)) {
            if (nanosToOutcome(call, cancel) > limit) {
                trace.violated(call.violates(Invariant.STOPPING, "no outcome long after cancel"));
            }
        }
    }

    /// Even a parent that ignores its interrupt ends in time, because its children are cancelled.
    private void checkAbandoning(CallHistory call) {
        if (call.all(Kind.FAILED).stream().anyMatch(each -> each.detail().startsWith("Cancelled HYP-CALL-007"))
                && calls.values().stream()
                        .map(CallHistory::plan)
                        .noneMatch(each -> each.isWithin(call.plan()) && each.has(Feature.STUBBORN))) {
            trace.violated(call.violates(Invariant.STOPPING, "was abandoned without a cause"));
        }
    }

    private static long nanosToOutcome(CallHistory call, CallEvent since) {
        return call.outcomes(since).stream()
                .mapToLong(each -> each.nanos() - since.nanos())
                .min()
                .orElse(0);
    }

    /// A function that sleeps for seconds must be interrupted once nobody wants it.
    private void checkInterrupt(CallHistory call) {
        Plan plan = call.plan();
        if (!plan.has(Feature.LONG) || plan.has(Feature.KEYS) || plan.has(Feature.DETACHED)) {
            return;
        }
        List<CallEvent> reasons = new ArrayList<>(call.all(Kind.CANCELLED, Kind.FAILED, Kind.FAILED_UNRUN));
        plan.parent()
                .map(parent -> calls.get(parent.name()))
                .ifPresent(parent -> parent.all(Kind.ENDED).stream()
                        .filter(end -> plan.name().startsWith(end.call() + "/" + end.attempt() + "."))
                        .forEach(reasons::add));
        long unwanted = reasons.stream().mapToLong(CallEvent::nanos).min().orElse(now);
        if (call.all(Kind.STOPPED).isEmpty()
                && call.all(Kind.ENDED).stream().anyMatch(end -> end.nanos() > unwanted + SECOND)) {
            trace.violated(call.violates(Invariant.STOPPING, "was not interrupted"));
        }
    }

    /// Tries each second in which the call waited, and that begins with its spawn or with the end of a run.
    private void checkWait(CallHistory call) {
        long spawned = call.events().getFirst().nanos();
        long until = call.all(Kind.STARTED, Kind.FAILED, Kind.FAILED_UNRUN).stream()
                .mapToLong(CallEvent::nanos)
                .min()
                .orElse(spawned);
        if (Stream.concat(Stream.of(spawned), runs.stream().map(Run::to))
                .anyMatch(from -> from >= spawned && from + SECOND < until && couldRun(call, from))) {
            trace.violated(call.violates(Invariant.NO_WAITING, "waited for a second beside a node with room"));
        }
    }

    private boolean couldRun(CallHistory call, long from) {
        return workers.stream()
                .anyMatch(worker -> hasRoom(worker, call.plan(), from)
                        && !worksOffQueue(worker, from)
                        && !maySkip(call, worker.name, from + SECOND));
    }

    /// Whether a node still starts parents that have waited for half of that second. Their limit grows by steps, and
    /// the node offers room only when its own queue is empty.
    private boolean worksOffQueue(NodeProcess worker, long from) {
        return runs.stream()
                .anyMatch(run -> run.process.equals(worker.name)
                        && run.call.plan().has(Feature.NESTED)
                        && run.from > from + SECOND / 2
                        && run.from < from + SECOND
                        && run.from - run.call.events().getFirst().nanos() > SECOND / 2);
    }

    private boolean hasRoom(NodeProcess worker, Plan plan, long from) {
        List<Run> there = runs.stream()
                .filter(run -> run.process.equals(worker.name) && run.to > from && run.from < from + SECOND)
                .toList();
        return there.size() < worker.slots
                && there.stream().noneMatch(run -> competes(plan, run.call.plan()) || holdsLimit(plan, run, from));
    }

    /// The limit of a pooled function grows by small steps, and its first parents delay those for up to two
    /// seconds.
    private static boolean holdsLimit(Plan waiting, Run run, long from) {
        Plan parent = run.call.plan();
        return waiting.has(Feature.POOLED)
                && parent.has(Feature.POOLED)
                && parent.has(Feature.NESTED)
                && !waiting.name().startsWith(parent.name() + "/")
                && from < run.from + 2 * SECOND;
    }

    private static boolean competes(Plan waiting, Plan running) {
        return (waiting.has(Feature.RESOURCES) && running.has(Feature.RESOURCES))
                || running.has(Feature.PROCESSORS)
                || running.has(Feature.COMPUTING);
    }
}
