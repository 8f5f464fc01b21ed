package dev.hypha.rollout;

import dev.hypha.coordination.Versioned;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// Puts the status of a plan together from its tasks, the schedule and the heartbeat.
record StatusReader(Ledger ledger, String id) {
    private static final Duration SILENCE = Duration.ofSeconds(10);

    PlanBook book() throws InterruptedException {
        PlanBook book = new PlanBook(ledger.plan(id));
        ledger.tasks(id).forEach(book::put);
        return book;
    }

    PlanStatus status() throws InterruptedException {
        PlanBook alone = book();
        // Only a waiting task needs the other plans, to say what it waits for.
        Schedule schedule = alone.tasks().stream().anyMatch(task -> task.value().waits())
                ? Ledger.scheduleOf(ledger.states.list(Ledger.STATE))
                : new Schedule();
        PlanBook book = schedule.plan(id).orElse(alone);
        Optional<Ledger.Beat> beat = ledger.beats.get(Ledger.HEARTBEAT).map(Versioned::value);
        var good = ledger.good.list(Ledger.GOOD).all();
        return new PlanStatus(
                book.summary(),
                book.tasks().stream()
                        .map(Versioned::value)
                        .map(task -> new PlanStatus.TenantStatus(
                                task.tenant(),
                                task.assignment().wave(),
                                task.state(),
                                task.wish().map(TaskInput.Verb::text),
                                task.waits()
                                        ? schedule.explain(book, task)
                                        : task.runs()
                                                ? beat.map(last -> progress(task, last))
                                                        .orElse("")
                                                : task.reason(),
                                task.stages().stream()
                                        .map(stage ->
                                                new PlanStatus.StageStatus(stage.name(), stage.state(), stage.health()))
                                        .toList(),
                                Optional.ofNullable(good.get(Ledger.GOOD + task.tenant()))
                                        .flatMap(versions -> versions.value().latest()),
                                task.times(),
                                TaskGuards.accepted(task)))
                        .toList(),
                beat.map(Ledger.Beat::driver));
    }

    private static String progress(TaskRecord task, Ledger.Beat beat) {
        Duration age = Duration.between(beat.driver().at(), Instant.now());
        return age.compareTo(SILENCE) > 0
                ? "waits for a driver: " + beat.driver().node() + " has been silent for " + age.toSeconds() + " s"
                : beat.progress().getOrDefault(task.id(), "");
    }
}
