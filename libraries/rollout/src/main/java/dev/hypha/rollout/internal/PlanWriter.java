package dev.hypha.rollout.internal;

import dev.hypha.coordination.Condition;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Versioned;
import dev.hypha.coordination.Write;
import dev.hypha.rollout.RolloutException;
import dev.hypha.security.internal.rights.Owner;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Stores a checked plan. Its own record is written last, so no task starts before all are stored.
public record PlanWriter(PlanStore planStore) {

    /// Adds a plan, unless one with its id is there.
    ///
    /// @param owner empty on a client, which cannot state one
    public void add(PlanRecord plan, List<TaskRecord.Assignment> tasks, Optional<Owner> owner)
            throws InterruptedException {
        while (planStore.states.get(PlanStore.PLANS + plan.id()).isEmpty()) {
            try {
                store(plan, tasks, owner);
                break;
            } catch (CoordinationException e) {
                if (!PlanStore.isConflict(e)) { // otherwise another submission came first
                    throw e;
                }
            }
        }
    }

    private void store(PlanRecord plan, List<TaskRecord.Assignment> tasks, Optional<Owner> owner)
            throws InterruptedException {
        var unusedButChecked = planStore.adding(plan); // a plan without room is refused before its tasks are stored
        List<TaskRecord> present =
                planStore.tasks(plan.id()).stream().map(Versioned::value).toList();
        if (present.stream().anyMatch(task -> task.sequence() > 1)
                && planStore.states.get(PlanStore.PLANS + plan.id()).isEmpty()) {
            throw RolloutException.Kind.REFUSED.because(
                    "the plan " + plan.id() + " with this key is being forgotten; use another key");
        }
        Set<String> stored = present.stream().map(TaskRecord::tenant).collect(Collectors.toSet());
        List<List<Write>> writes = new ArrayList<>();
        tasks.stream()
                .filter(task -> !stored.contains(task.tenant()))
                .forEach(task -> writes.add(planStore.writes(
                        Optional.empty(),
                        TaskMachine.create(task, plan.stages(), plan.submitted()),
                        Condition.absent())));
        Optional<Write> owning = owner.map(it -> new PlanOwners(planStore).setting(plan.id(), it));
        writes.add(
                Stream.concat(owning.stream(), planStore.adding(plan).stream()).toList());
        planStore.commitEach(writes, each -> each, (_, _) -> {});
    }
}
