package dev.hypha.rollout.internal;

import dev.hypha.coordination.Versioned;
import dev.hypha.rollout.PlanStatus;
import dev.hypha.rollout.RolloutState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Puts the status of a plan together from its tasks, the schedule and the heartbeat.
public record StatusReader(PlanStore planStore, String id) {
    private static final Duration SILENCE = Duration.ofSeconds(10);

    PlanTasks tasks() throws InterruptedException {
        PlanTasks planTasks = new PlanTasks(planStore.plan(id));
        planStore.tasks(id).forEach(planTasks::put);
        return planTasks;
    }

    /// Whether the plan continues without an order.
    public boolean isActive() throws InterruptedException {
        return tasks().isActive();
    }

    public PlanStatus status() throws InterruptedException {
        PlanTasks alone = tasks();
        // Only a waiting task needs the other plans, to say what it waits for.
        Schedule schedule = alone.tasks().stream().anyMatch(task -> task.value().waits())
                ? PlanStore.scheduleOf(planStore.states.list(PlanStore.STATE))
                : new Schedule();
        PlanTasks planTasks = schedule.plan(id).orElse(alone);
        Optional<PlanStore.Beat> beat = planStore.beats.get(PlanStore.HEARTBEAT).map(Versioned::value);
        var good = planStore.good.list(PlanStore.GOOD).all();
        return new PlanStatus(
                planTasks.summary(),
                planTasks.tasks().stream()
                        .map(Versioned::value)
                        .map(task -> new PlanStatus.TenantStatus(
                                task.tenant(),
                                task.assignment().wave(),
                                task.state(),
                                task.wish().map(TaskInput.Verb::text),
                                task.waits()
                                        ? schedule.explain(planTasks, task, Instant.now())
                                        : task.runs()
                                                ? beat.map(last -> progress(task, last))
                                                        .orElse("")
                                                : outcome(planTasks.rules(), task),
                                task.stages().stream()
                                        .map(stage ->
                                                new PlanStatus.StageStatus(stage.name(), stage.state(), stage.health()))
                                        .toList(),
                                Optional.ofNullable(good.get(PlanStore.GOOD + task.tenant()))
                                        .flatMap(versions -> versions.value().latest()),
                                task.times(),
                                TaskGuards.accepted(planTasks, task)))
                        .toList(),
                beat.map(PlanStore.Beat::driver));
    }

    private static String outcome(PlanRules rules, TaskRecord task) {
        if (task.isSkipped()) {
            return "skipped" + (task.reason().isEmpty() ? "" : "; " + task.reason());
        }
        return task.reason()
                + (task.state() == RolloutState.FAILED && task.retries() > 0
                        ? " (retry " + task.retries()
                                + rules.maxRetries().map(max -> " of " + max).orElse("") + ")"
                        : "");
    }

    public List<String> warnings() throws InterruptedException {
        return PlanRules.of(planStore.plan(id).value()).warnings();
    }

    private static String progress(TaskRecord task, PlanStore.Beat beat) {
        Duration age = Duration.between(beat.driver().at(), Instant.now());
        return age.compareTo(SILENCE) > 0
                ? "waits for a driver: " + beat.driver().node() + " has been silent for " + age.toSeconds() + " s"
                : beat.progress().getOrDefault(task.id(), "");
    }
}
