package dev.hypha.rollout.internal;

import dev.hypha.coordination.Versioned;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Decides which tasks start next, and what the others wait for. Pure, and not thread safe.
///
/// Tasks start in the order of their plans' submission. One that needs a lock that is taken, or that an earlier plan
/// still needs, is passed. A task takes all its locks at once, and otherwise only waits for earlier plans, so there
/// is no deadlock. A plan that has failed or is paused reserves nothing, so that a fix can overtake it.
final class Schedule {
    private final Map<String, PlanTasks> plans = new HashMap<>();

    /// The tasks whose plan is not stored yet. A large plan is stored in parts, and its own record last.
    private final Map<String, List<Versioned<TaskRecord>>> tasksWithoutPlan = new HashMap<>();

    private final Map<String, NavigableSet<PlanTasks>> queues = new LinkedHashMap<>();
    private final Map<String, BitSet> slots = new HashMap<>();
    private final Map<String, TaskRecord> held = new HashMap<>();

    /// For each lock, how many waiting tasks of each plan need it.
    private final Map<String, NavigableMap<PlanTasks, Integer>> wanted = new HashMap<>();

    /// For each lock of a whole plan, the plans that move or hold something.
    private final Map<String, NavigableSet<PlanTasks>> claimed = new HashMap<>();

    record Admission(Versioned<TaskRecord> task, TaskRecord.Slot slot) {}

    private record Obstacle(String lock, String owner) {}

    Optional<PlanTasks> plan(String id) {
        return Optional.ofNullable(plans.get(id));
    }

    List<PlanTasks> plans() {
        return plans.values().stream().sorted(PlanTasks.BY_SUBMISSION).toList();
    }

    /// The ids of the plans that have tasks, but no record of their own.
    Set<String> incomplete() {
        return Set.copyOf(tasksWithoutPlan.keySet());
    }

    void addPlan(Versioned<PlanRecord> plan) {
        plans.putIfAbsent(plan.value().id(), new PlanTasks(plan));
        Optional.ofNullable(tasksWithoutPlan.remove(plan.value().id()))
                .orElse(List.of())
                .forEach(this::put);
    }

    void removePlan(String id) {
        tasksWithoutPlan.remove(id);
        Optional.ofNullable(plans.remove(id)).ifPresent(planTasks -> {
            planTasks.tasks().forEach(task -> countLocksAndSlot(planTasks, task.value(), false));
            updateIndex(queues, planTasks.plan().queue(), planTasks, false);
            planTasks.plan().locks().forEach(lock -> updateIndex(claimed, lock, planTasks, false));
        });
    }

    /// Takes a version of a task, unless a later one is known.
    void put(Versioned<TaskRecord> task) {
        @Nullable PlanTasks planTasks = plans.get(task.value().plan());
        if (planTasks == null) {
            tasksWithoutPlan
                    .computeIfAbsent(task.value().plan(), _ -> new ArrayList<>())
                    .add(task);
            return;
        }
        Optional<Versioned<TaskRecord>> before = planTasks.latest(task.value());
        if (before.isEmpty() || before.get().revision() < task.revision()) {
            before.ifPresent(old -> countLocksAndSlot(planTasks, old.value(), false));
            countLocksAndSlot(planTasks, task.value(), true);
            planTasks.put(task);
            updateIndex(queues, planTasks.plan().queue(), planTasks, planTasks.isActive());
            planTasks
                    .plan()
                    .locks()
                    .forEach(lock ->
                            updateIndex(claimed, lock, planTasks, planTasks.isActive() || planTasks.holdsLocks()));
        }
    }

    private void countLocksAndSlot(PlanTasks planTasks, TaskRecord task, boolean adds) {
        task.tenure().map(TaskRecord.Tenure::slot).ifPresent(slot -> {
            slots.computeIfAbsent(slot.queue(), _ -> new BitSet()).set(slot.number(), adds);
            slots.remove(slot.queue(), new BitSet()); // only if no slot is taken, so that ended queues leave nothing
        });
        for (String lock : task.assignment().locks()) {
            if (task.waits()) {
                Map<PlanTasks, Integer> counts =
                        wanted.computeIfAbsent(lock, _ -> new TreeMap<>(PlanTasks.BY_SUBMISSION));
                counts.merge(planTasks, adds ? 1 : -1, Integer::sum);
                counts.remove(planTasks, 0);
                wanted.remove(lock, Collections.<PlanTasks, Integer>emptyNavigableMap());
            } else if (task.tenure().isPresent() && adds) {
                held.put(lock, task);
            } else if (task.tenure().isPresent()) {
                held.remove(lock);
            }
        }
    }

    private static void updateIndex(
            Map<String, NavigableSet<PlanTasks>> index, String key, PlanTasks planTasks, boolean belongs) {
        NavigableSet<PlanTasks> indexed = index.computeIfAbsent(key, _ -> new TreeSet<>(PlanTasks.BY_SUBMISSION));
        if (belongs) {
            indexed.add(planTasks);
        } else {
            indexed.remove(planTasks);
        }
        if (indexed.isEmpty()) {
            index.remove(key);
        }
    }

    /// The tasks that can start now, together.
    List<Admission> admissions(int max, Instant now) {
        List<Admission> admitted = new ArrayList<>();
        Set<String> taken = new HashSet<>();
        queues.forEach((queue, activePlans) -> {
            BitSet used = (BitSet) slots.getOrDefault(queue, new BitSet()).clone();
            for (PlanTasks planTasks : activePlans) {
                boolean hasRoom = planTasks.visitDue(now, task -> {
                    if (admitted.size() >= max
                            || used.cardinality() >= planTasks.plan().maxConcurrency()) {
                        return false;
                    } else if (Collections.disjoint(taken, task.assignment().locks())
                            && obstacle(planTasks, task).isEmpty()) {
                        admitted.add(new Admission(
                                planTasks.latest(task).orElseThrow(),
                                new TaskRecord.Slot(queue, used.nextClearBit(0))));
                        used.set(used.nextClearBit(0));
                        taken.addAll(task.assignment().locks());
                    }
                    return true;
                });
                if (!hasRoom) {
                    break;
                }
            }
        });
        return admitted;
    }

    /// Whether time alone will let a task start.
    boolean waitsForTime(Instant now) {
        return queues.values().stream().flatMap(Set::stream).anyMatch(planTasks -> planTasks.waitsForTime(now));
    }

    /// The tasks of later plans that have changed the tenant or a target of a task, the latest plan last.
    List<NewerTask> newerThan(TaskRecord task, ExtensionRegistry registry) {
        long own = plan(task.plan()).map(PlanTasks::submittedRevision).orElse(Long.MAX_VALUE);
        return plans.values().stream()
                .filter(other -> other.submittedRevision() > own)
                .sorted(PlanTasks.BY_SUBMISSION)
                .flatMap(other -> other.changersOf(task.assignment().locks()).stream()
                        .map(newer -> new NewerTask(
                                newer, new TenantPlan(registry, other.plan(), newer.assignment(), _ -> {}))))
                .toList();
    }

    private Optional<Obstacle> obstacle(PlanTasks planTasks, TaskRecord task) {
        for (List<String> locks :
                List.of(task.assignment().locks(), planTasks.plan().locks())) {
            for (String lock : locks) {
                @Nullable TaskRecord holder = held.get(lock);
                if (holder != null
                        && (!holder.plan().equals(task.plan())
                                || task.assignment().locks().contains(lock))) {
                    return Optional.of(new Obstacle(lock, holder.plan()));
                }
                Optional<PlanTasks> planAhead = planAhead(planTasks, lock);
                if (planAhead.isPresent()) {
                    return Optional.of(new Obstacle(lock, planAhead.get().plan().id()));
                }
            }
        }
        return Optional.empty();
    }

    private Optional<PlanTasks> planAhead(PlanTasks planTasks, String lock) {
        for (PlanTasks other :
                wanted.getOrDefault(lock, Collections.emptyNavigableMap()).keySet()) {
            if (other.submittedRevision() >= planTasks.submittedRevision()) {
                break;
            } else if (other.isActive()) {
                return Optional.of(other);
            }
        }
        return claimed.getOrDefault(lock, Collections.emptyNavigableSet()).stream()
                .filter(other -> other.submittedRevision() < planTasks.submittedRevision()
                        || (!other.equals(planTasks) && other.holdsLocks()))
                .findFirst();
    }

    /// Says what a waiting task waits for.
    String explain(PlanTasks planTasks, TaskRecord task, Instant now) {
        int used = slots.getOrDefault(planTasks.plan().queue(), new BitSet()).cardinality();
        return "waits for "
                + planTasks
                        .waveBefore(task)
                        .map(other -> "wave " + other.assignment().wave() + " (" + other.tenant() + ": "
                                + other.state().text() + ")")
                        .or(() -> planTasks.ruleAgainst(task, now))
                        .or(() -> obstacle(planTasks, task)
                                .map(it -> "the lock '" + Secrets.hideInAddresses(it.lock()) + "' of the plan "
                                        + it.owner()))
                        .orElse(
                                used >= planTasks.plan().maxConcurrency()
                                        ? "a slot: " + used + " of "
                                                + planTasks.plan().maxConcurrency()
                                                + " are taken by running or paused tasks"
                                        : "a driver");
    }
}
