package dev.hypha.rollout.internal;

import dev.hypha.coordination.Condition;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Hold;
import dev.hypha.coordination.Versioned;
import dev.hypha.rollout.RolloutException;
import dev.hypha.rollout.internal.TaskInput.Verb;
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
public record OrderWriter(PlanStore planStore, String plan) {
    private static final int REASONS_SHOWN = 3;
    private static final Duration DRIVER_LOCK_TTL = Duration.ofSeconds(8);

    /// Returns the tenants that accepted the order.
    public List<String> give(TaskInput.Order order, Set<String> tenants) throws InterruptedException {
        if (order.verb() == Verb.SKIP && tenants.isEmpty()) {
            throw RolloutException.Kind.REFUSED.because("a skip needs the names of its tenants; add --tenant");
        } else if (order.verb() == Verb.APPROVE && !tenants.isEmpty()) {
            throw RolloutException.Kind.REFUSED.because("an approval is for a whole wave; leave the tenants out");
        }
        PlanTasks planTasks = new StatusReader(planStore, plan).tasks();
        PlanEventWriter events = new PlanEventWriter(planStore);
        events.record(planTasks); // the state that this order ends
        List<String> accepted = give(planTasks, order, tenants);
        try {
            events.record(new StatusReader(planStore, plan).tasks()); // there may be no driver to do it
        } catch (CoordinationException | RolloutException e) {
            DriverContext.LOG.debug("the order is stored, and a driver adds the event of the plan", e);
        }
        return accepted;
    }

    private List<String> give(PlanTasks planTasks, TaskInput.Order order, Set<String> tenants)
            throws InterruptedException {
        List<Versioned<TaskRecord>> chosen = choose(planTasks, tenants);
        Map<String, List<String>> refusals = new LinkedHashMap<>();
        List<Versioned<TaskRecord>> accepting = new ArrayList<>();
        for (Versioned<TaskRecord> task : chosen) {
            TaskGuards.refusal(planTasks, task.value(), order.verb())
                    .ifPresentOrElse(
                            why -> refusals.computeIfAbsent(why, _ -> new ArrayList<>())
                                    .add(task.value().tenant()),
                            () -> accepting.add(task));
        }
        if (order.verb() == Verb.CANCEL
                && accepting.isEmpty()
                && chosen.stream().anyMatch(OrderWriter::isCancelling)) {
            cancelWithoutDriver(); // the driver may have died since the first order
            return chosen.stream()
                    .filter(OrderWriter::isCancelling)
                    .map(task -> task.value().tenant())
                    .toList();
        } else if (accepting.isEmpty() || (!tenants.isEmpty() && !refusals.isEmpty())) {
            throw RolloutException.Kind.REFUSED.because("the "
                    + (order.verb() == Verb.APPROVE ? "approval" : order.verb().text()) + " of " + plan + " is refused"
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
        boolean forward = Set.of(Verb.RESUME, Verb.RETRY, Verb.APPROVE).contains(order.verb());
        Set<String> accepted = apply(forward ? accepting : accepting.reversed(), order, Condition.always());
        if (order.verb() == Verb.CANCEL) {
            cancelWithoutDriver();
        }
        return chosen.stream()
                .map(task -> task.value().tenant())
                .filter(accepted::contains)
                .toList();
    }

    private List<Versioned<TaskRecord>> choose(PlanTasks planTasks, Set<String> tenants) {
        Set<String> missing = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        tenants.forEach(name -> missing.add(name.strip()));
        List<Versioned<TaskRecord>> chosen = planTasks.tasks().stream()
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
                planStore.commitEach(
                        open.stream().limit(atOnce).toList(),
                        task -> planStore.writes(
                                task.value().tenure(),
                                TaskMachine.on(task.value(), input, Instant.now()),
                                task.unchanged().and(fence)),
                        (_, _) -> changed.add(open.remove().value().tenant()));
                atOnce = Math.min(tasks.size(), 2 * atOnce);
            } catch (CoordinationException e) {
                if (!PlanStore.isConflict(e)) {
                    throw e;
                }
                atOnce = 1;
                planStore
                        .reload(open.remove().value())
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

    /// Waits for a sign of life of a driver. If the leadership becomes free instead, takes it and ends the tasks.
    private void cancelWithoutDriver() throws InterruptedException {
        var lastBeat = planStore.beats.get(PlanStore.HEARTBEAT);
        while (!cancelling().isEmpty() && lastBeat.equals(planStore.beats.get(PlanStore.HEARTBEAT))) {
            try (@Nullable
                    Hold leadership = planStore
                            .coordination
                            .tryLock(PlanStore.DRIVER_LOCK, DRIVER_LOCK_TTL)
                            .orElse(null)) {
                if (leadership == null) {
                    Thread.sleep(200);
                } else {
                    var unusedTenants = apply(cancelling(), new TaskInput.Stalled(), leadership.condition());
                }
            }
        }
    }

    private List<Versioned<TaskRecord>> cancelling() throws InterruptedException {
        return planStore.tasks(plan).stream().filter(OrderWriter::isCancelling).toList();
    }

    public void forget() throws InterruptedException {
        PlanTasks planTasks = new StatusReader(planStore, plan).tasks();
        if (planTasks.isActive() || planTasks.holdsLocks()) {
            throw RolloutException.Kind.REFUSED.because("the plan " + plan + " has not ended ("
                    + planTasks.summary().counts() + "); cancel it first");
        }
        new PlanEventWriter(planStore).record(planTasks);
        planStore.remove(planTasks.plan());
    }
}
