package dev.hypha.rollout.internal;

import dev.hypha.coordination.Versioned;
import dev.hypha.rollout.PlanSummary;
import dev.hypha.rollout.RolloutState;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/// The tasks of one plan, indexed for the [Schedule]. Waves go forward in ascending order, and back in descending.
final class PlanTasks {
    static final Comparator<PlanTasks> BY_SUBMISSION = Comparator.comparingLong(PlanTasks::submittedRevision);

    private final Versioned<PlanRecord> plan;
    private final NavigableMap<Integer, Versioned<TaskRecord>> tasks = new TreeMap<>();
    private final NavigableSet<TaskRecord> queued = index();
    private final NavigableSet<TaskRecord> rollbackQueued = index();
    private final NavigableSet<TaskRecord> incomplete = index();

    /// Those that run, or wait for their rollback.
    private final NavigableSet<TaskRecord> busy = index();

    private final NavigableSet<TaskRecord> holding = index();

    PlanTasks(Versioned<PlanRecord> plan) {
        this.plan = plan;
    }

    private static NavigableSet<TaskRecord> index() {
        return new TreeSet<>(Comparator.comparingInt(task -> task.assignment().index()));
    }

    PlanRecord plan() {
        return plan.value();
    }

    /// The plan's place in the order of the log.
    long submittedRevision() {
        return plan.revision();
    }

    Collection<Versioned<TaskRecord>> tasks() {
        return tasks.values();
    }

    /// The latest known version of a task.
    Optional<Versioned<TaskRecord>> latest(TaskRecord task) {
        return Optional.ofNullable(tasks.get(task.assignment().index()));
    }

    void put(Versioned<TaskRecord> stored) {
        TaskRecord task = stored.value();
        tasks.put(task.assignment().index(), stored);
        updateIndex(queued, task, task.state() == RolloutState.QUEUED);
        updateIndex(rollbackQueued, task, task.state() == RolloutState.ROLLBACK_QUEUED);
        updateIndex(incomplete, task, task.state() != RolloutState.COMPLETED);
        updateIndex(busy, task, task.runs() || task.state() == RolloutState.ROLLBACK_QUEUED);
        updateIndex(holding, task, task.tenure().isPresent());
    }

    private static void updateIndex(Set<TaskRecord> index, TaskRecord task, boolean belongs) {
        index.remove(task); // a set would keep the older version of the task
        if (belongs) {
            index.add(task);
        }
    }

    /// The task of another wave that a waiting task must wait for.
    Optional<TaskRecord> waveBefore(TaskRecord task) {
        TaskRecord other = task.state() == RolloutState.QUEUED ? incomplete.first() : busy.last();
        return other.assignment().wave() == task.assignment().wave() ? Optional.empty() : Optional.of(other);
    }

    /// Visits the waiting tasks whose wave has its turn, rollbacks first. Returns false once the visitor does.
    boolean visitDue(Predicate<TaskRecord> visitor) {
        for (Set<TaskRecord> waiting : List.of(rollbackQueued.descendingSet(), queued)) {
            for (TaskRecord task : waiting) {
                if (waveBefore(task).isPresent()) {
                    break;
                } else if (!visitor.test(task)) {
                    return false;
                }
            }
        }
        return true;
    }

    /// Whether the plan continues without an order.
    boolean isActive() {
        return !busy.isEmpty()
                || (!queued.isEmpty() && waveBefore(queued.first()).isEmpty());
    }

    boolean holdsLocks() {
        return !holding.isEmpty();
    }

    PlanSummary summary() {
        Map<RolloutState, Integer> counts = new EnumMap<>(RolloutState.class);
        tasks().forEach(task -> counts.merge(task.value().state(), 1, Integer::sum));
        Map<String, Integer> named = new LinkedHashMap<>();
        counts.forEach((state, count) -> named.put(state.text(), count));
        RolloutState state = counts.keySet().stream()
                .filter(each -> each != RolloutState.QUEUED || isActive())
                .findFirst()
                .orElse(RolloutState.CANCELLED);
        return new PlanSummary(plan().id(), plan().name(), plan().submitted(), state, named);
    }
}
