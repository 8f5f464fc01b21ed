package dev.hypha.rollout;

import dev.hypha.coordination.Condition;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Hold;
import dev.hypha.coordination.Versioned;
import dev.hypha.rollout.TaskInput.Verb;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Applies the orders of operators to the tasks of a plan.
record Orders(Ledger ledger, String plan) {
    private static final int REASONS_SHOWN = 3;
    private static final Duration OFFICE_TTL = Duration.ofSeconds(8);

    List<String> give(TaskInput.Order order, Set<String> tenants) throws InterruptedException {
        List<Versioned<TaskRecord>> chosen = choose(tenants);
        Map<String, List<String>> refusals = new LinkedHashMap<>();
        List<Versioned<TaskRecord>> willing = new ArrayList<>();
        for (Versioned<TaskRecord> task : chosen) {
            TaskGuards.refusal(task.value(), order.verb())
                    .ifPresentOrElse(
                            why -> refusals.computeIfAbsent(why, _ -> new ArrayList<>())
                                    .add(task.value().tenant()),
                            () -> willing.add(task));
        }
        if (order.verb() == Verb.CANCEL && willing.isEmpty() && chosen.stream().anyMatch(Orders::isCancelling)) {
            cancelWithoutDriver(); // the driver may have died since the first order
            return chosen.stream()
                    .filter(Orders::isCancelling)
                    .map(task -> task.value().tenant())
                    .toList();
        } else if (willing.isEmpty() || (!tenants.isEmpty() && !refusals.isEmpty())) {
            throw RolloutException.Kind.REFUSED.because("the " + order.verb().text() + " of " + plan + " is refused"
                    + refusals.entrySet().stream()
                            .limit(REASONS_SHOWN)
                            .map(each -> ". " + each.getValue().getFirst()
                                    + (each.getValue().size() > 1
                                            ? " (and " + (each.getValue().size() - 1) + " more)"
                                            : "")
                                    + ": " + each.getKey())
                            .collect(Collectors.joining()));
        }
        // The last tasks stop first, so that none starts in the slot of one that was just stopped.
        boolean forward = order.verb() == Verb.RESUME || order.verb() == Verb.RETRY;
        Set<String> accepted = apply(forward ? willing : willing.reversed(), order, Condition.always());
        if (order.verb() == Verb.CANCEL) {
            cancelWithoutDriver();
        }
        return chosen.stream()
                .map(task -> task.value().tenant())
                .filter(accepted::contains)
                .toList();
    }

    private List<Versioned<TaskRecord>> choose(Set<String> tenants) throws InterruptedException {
        Set<String> missing = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        tenants.forEach(name -> missing.add(name.strip()));
        List<Versioned<TaskRecord>> chosen = ledger
                .tasks(ledger.plan(plan).value().id())
                .stream()
                .filter(task -> tenants.isEmpty() || missing.remove(task.value().tenant()))
                .toList();
        if (!missing.isEmpty()) {
            throw RolloutException.Kind.UNKNOWN.because(
                    "the plan " + plan + " has no tenant " + missing + "; 'hypha plan status' lists them");
        }
        return chosen;
    }

    /// Changes many tasks in few writes. A task that the driver has changed meanwhile is read again and changed
    /// alone.
    private Set<String> apply(List<Versioned<TaskRecord>> tasks, TaskInput input, Condition fence)
            throws InterruptedException {
        Set<String> changed = new HashSet<>();
        Deque<Versioned<TaskRecord>> open = new ArrayDeque<>(tasks);
        for (int atOnce = tasks.size(); !open.isEmpty(); ) {
            try {
                ledger.commitEach(
                        open.stream().limit(atOnce).toList(),
                        task -> ledger.writes(
                                task.value().tenure(),
                                TaskMachine.on(task.value(), input, Instant.now()),
                                task.unchanged().and(fence)),
                        (_, _) -> changed.add(open.remove().value().tenant()));
                atOnce = Math.min(tasks.size(), 2 * atOnce);
            } catch (CoordinationException e) {
                if (!Ledger.isConflict(e)) {
                    throw e;
                }
                atOnce = 1;
                ledger.reload(open.remove().value())
                        .filter(task -> !(input instanceof TaskInput.Order order)
                                || TaskGuards.refusal(task.value(), order.verb())
                                        .isEmpty())
                        .ifPresent(open::addFirst);
            }
        }
        return changed;
    }

    private static boolean isCancelling(Versioned<TaskRecord> task) {
        return task.value().wish().equals(Optional.of(Verb.CANCEL));
    }

    /// Waits for a sign of life of a driver. If its office becomes free instead, ends the tasks under that office.
    private void cancelWithoutDriver() throws InterruptedException {
        var lastBeat = ledger.beats.get(Ledger.HEARTBEAT);
        while (!cancelling().isEmpty() && lastBeat.equals(ledger.beats.get(Ledger.HEARTBEAT))) {
            try (@Nullable
                    Hold office = ledger.coordination
                            .tryLock(Ledger.OFFICE, OFFICE_TTL)
                            .orElse(null)) {
                if (office == null) {
                    Thread.sleep(200);
                } else {
                    var unusedTenants = apply(cancelling(), new TaskInput.Stalled(), office.condition());
                }
            }
        }
    }

    private List<Versioned<TaskRecord>> cancelling() throws InterruptedException {
        return ledger.tasks(plan).stream().filter(Orders::isCancelling).toList();
    }

    void forget() throws InterruptedException {
        PlanBook book = new StatusReader(ledger, plan).book();
        if (book.moves() || book.holds()) {
            throw RolloutException.Kind.REFUSED.because(
                    "the plan " + plan + " has not ended (" + book.summary().counts() + "); cancel it first");
        }
        ledger.remove(book.plan());
    }
}
