package dev.hypha.testkit.internal.mix;

import static dev.hypha.testkit.internal.mix.Circumstances.Trouble.AVOIDED_NODE;
import static dev.hypha.testkit.internal.mix.Circumstances.Trouble.BROKEN_CONNECTION;
import static dev.hypha.testkit.internal.mix.Circumstances.Trouble.CHANGED_WORKERS;
import static dev.hypha.testkit.internal.mix.Circumstances.Trouble.CLOSED_CALLER;
import static dev.hypha.testkit.internal.mix.Circumstances.Trouble.CUT_OFF;
import static dev.hypha.testkit.internal.mix.Circumstances.Trouble.FENCE;
import static dev.hypha.testkit.internal.mix.Circumstances.Trouble.FULL_NODE;
import static dev.hypha.testkit.internal.mix.Circumstances.Trouble.NO_WORKER;
import static dev.hypha.testkit.internal.mix.Circumstances.Trouble.SILENCE;
import static dev.hypha.testkit.internal.mix.Circumstances.Trouble.TAINT;

import dev.hypha.testkit.internal.mix.CallEvent.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/// Checks the events of a mix against the [Invariant]s. It uses their order, but judges no duration.
public final class Checker {
    private static final int EXCUSED_THROWS_MAX = 10;

    private final Map<String, CallHistory> calls;
    private final Circumstances around;
    private final List<Violation> found;

    private Checker(Map<String, CallHistory> calls, Circumstances around, List<Violation> found) {
        this.calls = calls;
        this.around = around;
        this.found = found;
    }

    /// Returns all violations in the calls of a cluster that is at rest.
    ///
    /// @param touching gives the troubles that have touched a call
    public static List<Violation> check(Map<String, CallHistory> calls, Function<CallHistory, Circumstances> touching) {
        List<Violation> found = new ArrayList<>();
        for (CallHistory call : calls.values()) {
            Checker checker = new Checker(calls, touching.apply(call), found);
            checker.checkReported(call);
            checker.checkOutcomes(call);
            checker.checkStarts(call);
            checker.checkKey(call);
            checker.checkDetached(call);
            checker.checkScopes(call);
            checker.checkReasons(call);
            checker.checkCheckpoints(call);
        }
        found.addAll(checkResource(calls.values(), touching));
        return found;
    }

    /// Returns a violation for each thing that a node at rest holds, by `NodeBridge.held()`.
    public static List<Violation> checkHeld(String node, Map<String, Long> held) {
        return new TreeSet<>(held.keySet())
                .stream()
                        .map(what -> new Violation(
                                Invariant.NOTHING_HELD, what, "node " + node + " holds " + held.get(what)))
                        .toList();
    }

    private void require(boolean holds, CallHistory call, Invariant invariant, String otherwise) {
        if (!holds) {
            found.add(call.violates(invariant, otherwise));
        }
    }

    private boolean survived(CallEvent event) {
        return !around.killed().contains(event.node());
    }

    private void checkReported(CallHistory call) {
        for (CallEvent each : call.all(Kind.VIOLATED)) {
            String invariant = each.firstWord();
            found.add(call.violates(Invariant.valueOf(invariant), each.detail().substring(invariant.length() + 1)));
        }
    }

    private void checkOutcomes(CallHistory call) {
        for (CallEvent spawn : call.all(Kind.SPAWNED)) {
            List<CallEvent> readings = call.outcomes(spawn);
            if (readings.isEmpty()) {
                require(
                        call.plan().has(Feature.DETACHED) || !survived(spawn),
                        call,
                        Invariant.ONE_OUTCOME,
                        "no outcome");
                continue;
            }
            CallEvent outcome = readings.getFirst();
            require(
                    outcome.describe().equals(readings.getLast().describe()),
                    call,
                    Invariant.ONE_OUTCOME,
                    "the outcome changed");
            if (outcome.kind() == Kind.SUCCEEDED) {
                require(
                        call.all(Kind.ENDED).size()
                                        > call.all(Kind.THROWS, Kind.STOPPED).size()
                                || !around.killed().isEmpty(),
                        call,
                        Invariant.VALUES,
                        "a result that no run returned");
                continue;
            }
            boolean ran = call.all(Kind.STARTED).stream()
                    .anyMatch(each -> each.task().equals(spawn.task()) || isCopy(each, call));
            require(
                    !ran || outcome.kind() == Kind.FAILED,
                    call,
                    Invariant.MAY_HAVE_RUN,
                    "ran, though " + outcome.firstWord() + " denies it");
            require(
                    !survived(spawn) || FailureCauses.explain(outcome, call, around),
                    call,
                    Invariant.NO_LOSS,
                    outcome.firstWord() + " without a cause");
        }
    }

    private void checkStarts(CallHistory call) {
        Plan plan = call.plan();
        boolean onBothSides = plan.has(Feature.DETACHED) && plan.has(Feature.RETRIES) && around.any(BROKEN_CONNECTION);
        boolean mayMove = plan.has(Feature.CHECKPOINTS) && around.any(CHANGED_WORKERS);
        // An idempotent run that a drain has cancelled uses no attempt.
        long cutOff = around.any(CUT_OFF) ? Math.max(call.stops("CANCELLED"), drainsThatName(call)) : 0;
        // Nor does one that throws on an avoided node.
        long excused = around.any(AVOIDED_NODE) ? Math.min(call.all(Kind.THROWS).size(), EXCUSED_THROWS_MAX) : 0;
        require(
                call.all(Kind.STARTED).stream()
                                .filter(each -> isCopy(each, call))
                                .map(CallEvent::task)
                                .distinct()
                                .count()
                        <= 1,
                call,
                Invariant.AT_MOST_ONCE,
                "more than one copy");
        Set<String> seen = new HashSet<>();
        for (CallEvent start : call.all(Kind.STARTED)) {
            require(
                    seen.add(start.task() + "/" + start.attempt()) || onBothSides,
                    call,
                    Invariant.AT_MOST_ONCE,
                    "an attempt ran twice");
            require(
                    start.attempt() <= (plan.has(Feature.RETRIES) ? plan.attempts() + cutOff + excused : 1) || mayMove,
                    call,
                    Invariant.AT_MOST_ONCE,
                    "too many attempts");
        }
    }

    /// A copy is a task that the caller has not spawned itself.
    private static boolean isCopy(CallEvent run, CallHistory call) {
        List<CallEvent> spawns = call.all(Kind.SPAWNED);
        return call.plan().has(Feature.SPECULATION)
                && !call.plan().has(Feature.KEYS)
                && !spawns.isEmpty()
                && !spawns.getFirst().task().equals(run.task());
    }

    private void checkKey(CallHistory call) {
        Plan plan = call.plan();
        boolean mayRunAgain = plan.has(Feature.RETRIES) && (plan.mayBeStopped() || plan.throwsIn(1));
        if (plan.has(Feature.KEYS)
                && !mayRunAgain
                && !around.any(BROKEN_CONNECTION, CHANGED_WORKERS, CUT_OFF, TAINT, FENCE)) {
            require(call.all(Kind.STARTED).size() <= 1, call, Invariant.KEYS, "a key ran twice");
        }
    }

    private void checkDetached(CallHistory call) {
        if (!call.plan().has(Feature.DETACHED) || !call.all(Kind.STARTED).isEmpty()) {
            return;
        }
        for (CallEvent spawn : call.all(Kind.SPAWNED)) {
            List<String> logged = around.warnings().stream()
                    .filter(line -> line.contains("HYP-CALL-018") && line.contains(spawn.task() + " "))
                    .toList();
            // Nobody is left to log a call that waited on a killed node after its caller had closed.
            boolean lostBothNodes =
                    around.any(CLOSED_CALLER) && !around.killed().isEmpty();
            require(
                    !logged.isEmpty() || !survived(spawn) || lostBothNodes,
                    call,
                    Invariant.DETACHED,
                    "neither ran nor was logged");
            boolean hasCause = call.plan().has(Feature.DEADLINES)
                    || around.any(BROKEN_CONNECTION, CUT_OFF, NO_WORKER, FULL_NODE, TAINT, FENCE);
            require(hasCause, call, Invariant.DETACHED, "dropped without a cause");
            boolean leftToCaller =
                    !logged.isEmpty() && logged.stream().allMatch(line -> line.contains("may have placed it again"));
            require(
                    !leftToCaller || around.any(CHANGED_WORKERS, CUT_OFF),
                    call,
                    Invariant.DETACHED,
                    "dropped, though its connection returned");
        }
    }

    /// Compares the runs of a call with its own scope and those of its ancestors.
    private void checkScopes(CallHistory call) {
        if (around.any(BROKEN_CONNECTION, CUT_OFF, CHANGED_WORKERS)) {
            return; // a function counts as abandoned when its connection ends, also because its caller has left
        }
        for (Plan above = call.plan();
                above != null && !above.has(Feature.DETACHED) && !mayBeAbandoned(above);
                above = above.parent().orElse(null)) {
            CallHistory owner = calls.get(above.name());
            List<CallEvent> closes = owner == null ? List.of() : owner.all(Kind.SCOPE_CLOSED);
            // A key is spawned in two scopes, and its caller may be killed in the second.
            boolean areClosed = owner != null
                    && closes.size() >= Math.max(1, owner.all(Kind.SPAWNING).size());
            if (areClosed && !mayOutliveCaller(call.plan(), above)) {
                boolean ended = call.all(Kind.STARTED, Kind.ENDED).stream()
                        .allMatch(each -> each.nanos() <= closes.getLast().nanos());
                require(
                        ended,
                        call,
                        Invariant.SCOPES,
                        above.equals(call.plan())
                                ? "ran after its scope was closed"
                                : "ran after an ancestor's scope was closed");
            }
        }
    }

    /// A runtime that closes waits only for outcomes. Then its connections end, and with them the waits of its scopes.
    private boolean mayOutliveCaller(Plan plan, Plan inScope) {
        boolean mayOutliveOutcome = !plan.equals(inScope) || FailureCauses.mayTimeOut(plan);
        return around.any(CLOSED_CALLER) && inScope.parent().isEmpty() && mayOutliveOutcome;
    }

    /// A parent does not stop either while it waits for a child on a silent node, or for a stubborn one.
    private boolean mayBeAbandoned(Plan plan) {
        return includesStubborn(plan)
                || (plan.has(Feature.NESTED) && around.any(SILENCE))
                || (plan.has(Feature.UNINTERRUPTIBLE) && plan.mix().used().contains(Feature.STUBBORN));
    }

    /// The end of a scope waits for a stubborn descendant for the whole grace, and so can use up that of its owner.
    private boolean includesStubborn(Plan plan) {
        return calls.values().stream()
                .map(CallHistory::plan)
                .anyMatch(each -> each.has(Feature.STUBBORN) && each.isWithin(plan));
    }

    /// A function may throw before it notices that it is cut off.
    private long drainsThatName(CallHistory call) {
        return around.warnings().stream()
                .filter(line -> line.contains("HYP-CALL-019")
                        && call.all(Kind.STARTED).stream().anyMatch(start -> line.contains(start.task())))
                .count();
    }

    private void checkReasons(CallHistory call) {
        Plan plan = call.plan();
        for (CallEvent stop : call.all(Kind.STOPPED)) {
            boolean possible = switch (stop.detail()) {
                case "CANCELLED" ->
                    (plan.has(Feature.DEADLINES) && around.any(CLOSED_CALLER, CHANGED_WORKERS))
                            || plan.has(Feature.CANCELS)
                            || plan.has(Feature.SCOPES)
                            || (!plan.has(Feature.DETACHED) && plan.parent().isPresent())
                            || around.any(BROKEN_CONNECTION, CUT_OFF);
                case "DEADLINE" -> FailureCauses.mayTimeOut(plan);
                case "MOVED" -> plan.has(Feature.CHECKPOINTS) && around.any(CHANGED_WORKERS);
                case "EVICTED" -> around.any(TAINT);
                default -> false;
            };
            require(possible, call, Invariant.STOPPING, "interrupted with the wrong reason '" + stop.detail() + "'");
        }
    }

    private void checkCheckpoints(CallHistory call) {
        if (!call.plan().has(Feature.CHECKPOINTS) || around.any(BROKEN_CONNECTION, CUT_OFF)) {
            return;
        }
        for (CallEvent end : call.all(Kind.THROWS, Kind.STOPPED)) {
            for (CallEvent next : call.all(Kind.STARTED)) {
                if (next.task().equals(end.task()) && next.attempt() == end.attempt() + 1) {
                    require(
                            next.detail().equals("from checkpoint " + end.attempt()),
                            call,
                            Invariant.CHECKPOINTS,
                            "an attempt lacks the last checkpoint");
                }
            }
        }
    }

    private static List<Violation> checkResource(
            Collection<CallHistory> calls, Function<CallHistory, Circumstances> touching) {
        record Use(CallHistory call, CallEvent start, CallEvent end) {}
        List<Use> uses = new ArrayList<>();
        for (CallHistory call : calls) {
            if (call.plan().has(Feature.RESOURCES)) {
                call.all(Kind.STARTED)
                        .forEach(start -> call.end(start).ifPresent(end -> uses.add(new Use(call, start, end))));
            }
        }
        uses.sort(Comparator.comparingLong(each -> each.start.nanos()));
        List<Violation> found = new ArrayList<>();
        Map<String, Use> lastByNode = new HashMap<>();
        for (Use use : uses) {
            Use last = lastByNode.put(use.start.node(), use);
            if (last == null || last.end.nanos() <= use.start.nanos()) {
                continue;
            }
            Circumstances around = touching.apply(last.call);
            // An abandoned function may outlive its node, whose successor has the same name.
            if (!around.killed().contains(use.start.node())
                    && !(last.call.plan().has(Feature.STUBBORN) && around.any(CHANGED_WORKERS))) {
                found.add(use.call.violates(Invariant.ADMISSION, "two calls held one resource"));
            }
        }
        return found;
    }
}
