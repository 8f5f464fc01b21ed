package dev.hypha.rollout.internal;

import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Versioned;
import dev.hypha.coordination.Write;
import dev.hypha.rollout.RolloutEvent;
import dev.hypha.rollout.RolloutState;
import dev.hypha.spi.internal.BackgroundLoop;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;

/// Keeps the space of rollouts from filling up. It deletes the oldest events, the remains of forgotten plans, and
/// plans that ended long ago.
public final class PlanCleaner {
    private static final Logger LOG = DriverContext.LOG;
    private static final Duration PERIOD = Duration.ofMinutes(10);
    private static final long EVENT_BYTES_MAX = 12 << 20;
    private static final int EVENT_BYTES = 250;
    private static final int CHANGES_BETWEEN_SWEEPS = 5000;
    private static final Duration KEPT = Duration.ofDays(30);

    /// Tasks without a plan may belong to a submission that is under way.
    private static final Duration SUBMISSION_MAX = Duration.ofHours(1);

    private static final Set<RolloutState> FINAL =
            Set.of(RolloutState.COMPLETED, RolloutState.CANCELLED, RolloutState.ROLLED_BACK);

    private final PlanStore planStore;
    private final TaskCheckpoints store;
    private final BackgroundLoop loop = new BackgroundLoop("hypha-rollout-cleaner", this::clean);
    private final Map<String, Instant> firstSeen = new HashMap<>();
    private int changes;

    public PlanCleaner(PlanStore planStore, TaskCheckpoints store) {
        this.planStore = planStore;
        this.store = store;
    }

    void wake() {
        loop.wake();
    }

    /// Only called by the session's thread.
    void noteChange() {
        if (++changes % CHANGES_BETWEEN_SWEEPS == 0) {
            wake();
        }
    }

    BackgroundLoop start() {
        return loop.startAfter(PERIOD);
    }

    private Duration clean() throws InterruptedException {
        Thread.sleep(Duration.ofSeconds(1)); // tasks that wait for a new driver come first
        try {
            sweep(Instant.now(), EVENT_BYTES_MAX);
        } catch (CoordinationException | CheckpointException e) {
            LOG.warn("old plans and events are deleted later: {}", e.getMessage());
        }
        return PERIOD;
    }

    public void sweep(Instant now, long eventBytesMax) throws InterruptedException {
        List<String> surplus = new ArrayList<>();
        long bytes = 0;
        for (RolloutEvent event : EventFeed.ofTasks(planStore, "").after(0).reversed()) {
            bytes += EVENT_BYTES
                    + 2L * event.id().length()
                    + event.details().toString().length();
            if (bytes > eventBytesMax) {
                surplus.add(PlanStore.EVENTS + event.id());
            }
        }
        planStore.delete(surplus.reversed());

        Schedule schedule = PlanStore.scheduleOf(planStore.states.list(PlanStore.STATE));
        for (PlanTasks planTasks : schedule.plans()) {
            if (planTasks.tasks().stream()
                    .map(Versioned::value)
                    .allMatch(task -> FINAL.contains(task.state())
                            && task.times().endedAt().orElse(now).plus(KEPT).isBefore(now))) {
                planStore.remove(planTasks.plan());
            }
        }
        firstSeen.keySet().retainAll(schedule.incomplete());
        for (String plan : schedule.incomplete()) {
            deleteRemains(
                    plan,
                    firstSeen
                            .computeIfAbsent(plan, _ -> now)
                            .plus(SUBMISSION_MAX)
                            .isBefore(now));
        }
    }

    private void deleteRemains(String plan, boolean abandoned) throws InterruptedException {
        List<Versioned<TaskRecord>> tasks = planStore.tasks(plan);
        // A task with more than its first event has run, so its plan was forgotten and is not being submitted.
        if ((abandoned || tasks.stream().anyMatch(task -> task.value().sequence() > 1))
                && planStore.states.get(PlanStore.PLANS + plan).isEmpty()) {
            if (tasks.stream().anyMatch(task -> task.value().runs())) {
                wake(); // a retry came just before the plan was forgotten; it must release its locks first
                planStore.commitEach(
                        tasks.stream().filter(task -> task.value().runs()).toList(), this::failing, (_, _) -> {});
                return;
            }
            // The tasks go last: while one is left, the next sweep finds the plan and finishes this.
            store.forget(plan);
            planStore.delete(
                    planStore.events.list(PlanStore.EVENTS + plan + "/").all().keySet());
            planStore.delete(planStore
                    .planEvents
                    .list(PlanStore.PLAN_EVENTS + plan + "/")
                    .all()
                    .keySet());
            planStore.delete(List.of(PlanStore.PHASES + plan, PlanOwners.PREFIX + plan));
            planStore.delete(tasks.reversed().stream()
                    .map(task -> PlanStore.TASKS + task.value().id())
                    .toList());
        }
    }

    private List<Write> failing(Versioned<TaskRecord> task) {
        TaskInput failure = new TaskInput.Failed(TaskMachine.due(task.value()).orElseThrow(), "its plan was forgotten");
        return planStore.writes(
                task.value().tenure(), TaskMachine.on(task.value(), failure, Instant.now()), task.unchanged());
    }
}
