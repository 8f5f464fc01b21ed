package dev.hypha.rollout.internal;

import dev.hypha.coordination.Versioned;
import dev.hypha.rollout.PlanSummary;
import dev.hypha.rollout.RolloutState;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;

/// The tasks of one plan, indexed for the [Schedule]. Waves go forward in ascending order, and back in descending.
final class PlanTasks {
    static final Comparator<PlanTasks> BY_SUBMISSION = Comparator.comparingLong(PlanTasks::submittedRevision);

    private final Versioned<PlanRecord> plan;
    private final PlanRules rules;
    private final NavigableMap<Integer, Versioned<TaskRecord>> tasks = new TreeMap<>();
    private final NavigableSet<TaskRecord> queued = index();
    private final NavigableSet<TaskRecord> rollbackQueued = index();
    private final NavigableSet<TaskRecord> incomplete = index();

    /// Those that run, or wait for their rollback.
    private final NavigableSet<TaskRecord> busy = index();

    private final NavigableSet<TaskRecord> holding = index();
    private final NavigableSet<TaskRecord> goingBack = index();

    /// Those that count against `max-failures`, and the queued ones that it does not hold back.
    private final NavigableSet<TaskRecord> failed = index();

    private final NavigableSet<TaskRecord> retried = index();
    private final NavigableMap<Integer, Instant> lastEndByWave = new TreeMap<>();

    /// The indexes of the tasks by their locks. It is filled on first use, which few plans see.
    private final Map<String, List<Integer>> byLock = new HashMap<>();

    private boolean hasStarted;

    PlanTasks(Versioned<PlanRecord> plan) {
        this.plan = plan;
        this.rules = PlanRules.of(plan.value());
    }

    PlanRules rules() {
        return rules;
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
        if (tasks.put(task.assignment().index(), stored) == null) {
            byLock.clear();
        }
        hasStarted |= task.times().startedAt().isPresent();
        task.times()
                .endedAt()
                .ifPresent(end ->
                        lastEndByWave.merge(task.assignment().wave(), end, BinaryOperator.maxBy(Instant::compareTo)));
        updateIndex(
                goingBack,
                task,
                task.state() == RolloutState.ROLLING_BACK || task.state() == RolloutState.ROLLBACK_QUEUED);
        updateIndex(failed, task, task.marks().contains(TaskRecord.Mark.HAS_FAILED) && !task.isSkipped());
        updateIndex(retried, task, task.state() == RolloutState.QUEUED && task.retries() > 0);
        updateIndex(queued, task, task.state() == RolloutState.QUEUED);
        updateIndex(rollbackQueued, task, task.state() == RolloutState.ROLLBACK_QUEUED);
        updateIndex(incomplete, task, task.state() != RolloutState.COMPLETED && !task.isSkipped());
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

    /// The tasks that have changed something, and have one of these locks.
    List<TaskRecord> changersOf(List<String> locks) {
        if (hasStarted && byLock.isEmpty()) {
            tasks.forEach((index, task) -> task.value()
                    .assignment()
                    .locks()
                    .forEach(lock ->
                            byLock.computeIfAbsent(lock, _ -> new ArrayList<>()).add(index)));
        }
        return locks.stream()
                .flatMap(lock -> byLock.getOrDefault(lock, List.of()).stream())
                .distinct()
                .map(index -> Objects.requireNonNull(tasks.get(index)).value())
                .filter(task -> TaskGuards.hasChanges(task.stages()))
                .toList();
    }

    /// Whether a task's wave has its turn, but needs an approval.
    boolean awaitsApproval(TaskRecord task) {
        return rules.gate(task.assignment().wave()).approval()
                && TaskGuards.refusal(task, TaskInput.Verb.APPROVE).isEmpty()
                && incomplete.first().assignment().wave() == task.assignment().wave();
    }

    Optional<Integer> waveToApprove() {
        return next().filter(this::awaitsApproval).map(task -> task.assignment().wave());
    }

    /// The end of the wait before a task's wave, if it is still to come.
    private Optional<Instant> waitsUntil(TaskRecord task, Instant now) {
        Duration delay = rules.gate(task.assignment().wave()).delay();
        return delay.isZero() || task.retries() > 0
                ? Optional.empty()
                : lastEndByWave.headMap(task.assignment().wave()).values().stream()
                        .max(Instant::compareTo)
                        .map(end -> end.plus(delay))
                        .filter(now::isBefore);
    }

    /// Whether time alone will let a task start.
    boolean waitsForTime(Instant now) {
        return next().flatMap(task -> waitsUntil(task, now)).isPresent();
    }

    private boolean hasTooManyFailures() {
        return rules.maxFailures().filter(max -> failed.size() >= max).isPresent();
    }

    private NavigableSet<TaskRecord> startable() {
        return hasTooManyFailures() ? retried : queued;
    }

    /// The first queued task, if its wave has its turn.
    private Optional<TaskRecord> next() {
        return startable().stream().findFirst().filter(task -> waveBefore(task).isEmpty());
    }

    /// Says which rule of the plan holds back a task whose wave has its turn.
    Optional<String> ruleAgainst(TaskRecord task, Instant now) {
        if (task.state() != RolloutState.QUEUED) {
            return Optional.empty();
        } else if (!startable().contains(task)) {
            return Optional.of("a retry or skip of " + failed.first().tenant()
                    + (failed.size() > 1 ? " and " + (failed.size() - 1) + " more" : "") + ": max-failures is "
                    + rules.maxFailures().orElseThrow());
        } else if (awaitsApproval(task)) {
            return Optional.of("the approval of wave " + task.assignment().wave());
        }
        return waitsUntil(task, now)
                .map(end -> "the end of the wait before wave "
                        + task.assignment().wave() + ", at " + end.truncatedTo(ChronoUnit.SECONDS));
    }

    /// Visits the waiting tasks whose wave has its turn, rollbacks first. Returns false once the visitor does.
    boolean visitDue(Instant now, Predicate<TaskRecord> visitor) {
        for (Set<TaskRecord> waiting : List.of(rollbackQueued.descendingSet(), startable())) {
            for (TaskRecord task : waiting) {
                if (waveBefore(task).isPresent() || ruleAgainst(task, now).isPresent()) {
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
        return !busy.isEmpty() || next().filter(task -> !awaitsApproval(task)).isPresent();
    }

    boolean hasStarted() {
        return hasStarted;
    }

    /// The state of an active plan, without the changes that it goes through between two tasks. Takes constant time.
    Optional<RolloutState> movement() {
        RolloutState forward = hasStarted ? RolloutState.RUNNING : RolloutState.QUEUED;
        return Optional.of(goingBack.isEmpty() ? forward : RolloutState.ROLLING_BACK)
                .filter(_ -> isActive());
    }

    /// The state that the events of the plan report.
    RolloutState phase() {
        return movement().orElseGet(() -> summary().state());
    }

    boolean holdsLocks() {
        return !holding.isEmpty();
    }

    PlanSummary summary() {
        Map<RolloutState, Integer> counts = new EnumMap<>(RolloutState.class);
        Set<RolloutState> states = EnumSet.noneOf(RolloutState.class);
        int skipped = 0;
        for (Versioned<TaskRecord> each : tasks()) {
            RolloutState own = each.value().state();
            // A rollback of a skipped task still shows while it runs, or if it has failed.
            if (each.value().isSkipped() && (own == RolloutState.CANCELLED || own == RolloutState.ROLLED_BACK)) {
                skipped++;
            } else {
                counts.merge(own, 1, Integer::sum);
                states.add(own);
            }
        }
        Map<String, Integer> named = new LinkedHashMap<>();
        counts.forEach((state, count) -> named.put(state.text(), count));
        if (skipped > 0) {
            named.put("skipped", skipped);
        }
        waveToApprove().ifPresent(_ -> states.add(RolloutState.PAUSED));
        RolloutState state = states.stream()
                .filter(each -> each != RolloutState.QUEUED || isActive())
                .findFirst()
                .orElse(RolloutState.CANCELLED);
        return new PlanSummary(plan().id(), plan().name(), plan().submitted(), state, named);
    }
}
