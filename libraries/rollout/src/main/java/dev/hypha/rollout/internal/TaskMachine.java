package dev.hypha.rollout.internal;

import dev.hypha.rollout.PlanStatus;
import dev.hypha.rollout.RolloutEvent;
import dev.hypha.rollout.RolloutEvent.Kind;
import dev.hypha.rollout.RolloutException;
import dev.hypha.rollout.RolloutState;
import dev.hypha.rollout.internal.TaskInput.Verb;
import dev.hypha.rollout.internal.TaskInput.Work;
import dev.hypha.rollout.internal.TaskRecord.Mark;
import dev.hypha.rollout.internal.TaskRecord.Position;
import dev.hypha.rollout.internal.TaskRecord.StageRecord;
import dev.hypha.rollout.internal.TaskRecord.Tenure;
import dev.hypha.rollout.spi.Stage;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Decides every change of a task: a record, an input and the time go in, the next record and its events come out.
/// [#due] says what a driver must do next. An instance is the working copy during one change.
final class TaskMachine {
    private final TaskRecord before;
    private final Instant now;
    private final List<RolloutEvent> events = new ArrayList<>();
    private final List<StageRecord> stages;
    private final Map<String, String> notes;
    private final Set<Mark> marks = EnumSet.noneOf(Mark.class);
    private RolloutState state;
    private Optional<Verb> wish;
    private Optional<Tenure> tenure;
    private Position position;
    private Optional<Long> checkpoint;
    private Optional<Map<String, String>> outputs;
    private boolean untidy;
    private Optional<Instant> startedAt;
    private Optional<Instant> endedAt;
    private String reason;

    /// Who has given the order; its first event says so.
    private Optional<String> by = Optional.empty();

    record Transition(TaskRecord next, List<RolloutEvent> events) {}

    private TaskMachine(TaskRecord task, Instant now) {
        this.before = task;
        this.now = now.truncatedTo(ChronoUnit.MILLIS);
        stages = new ArrayList<>(task.stages());
        notes = new TreeMap<>(task.memory().notes());
        marks.addAll(task.marks());
        state = task.state();
        wish = task.wish();
        tenure = task.tenure();
        position = task.position();
        checkpoint = task.memory().checkpoint();
        outputs = task.memory().outputs();
        untidy = task.memory().untidy();
        startedAt = task.times().startedAt();
        endedAt = task.times().endedAt();
        reason = task.reason();
    }

    static Transition create(TaskRecord.Assignment assignment, List<Stage> stages, Instant now) {
        TaskMachine machine = new TaskMachine(
                new TaskRecord(
                        assignment,
                        RolloutState.QUEUED,
                        Optional.empty(),
                        Optional.empty(),
                        Position.START,
                        stages.stream()
                                .map(stage -> StageRecord.queued(
                                        stage.name(), stage.steps().size()))
                                .toList(),
                        TaskRecord.Memory.EMPTY,
                        new PlanStatus.TaskTimes(Optional.empty(), Optional.empty(), Optional.empty()),
                        "",
                        0,
                        Set.of()),
                now);
        machine.emit(Kind.TASK_QUEUED);
        return machine.result();
    }

    /// Throws a [RolloutException] if [TaskGuards] refuses an order. Other input that no longer fits changes
    /// nothing.
    static Transition on(TaskRecord task, TaskInput input, Instant now) {
        TaskMachine machine = new TaskMachine(task, now);
        switch (input) {
            case TaskInput.Order order -> machine.applyOrder(order);
            case TaskInput.Admit admit when task.waits() -> machine.start(admit.tenure());
            case TaskInput.Adopt adopt when task.runs() -> machine.adopt(adopt);
            case TaskInput.Stalled _ when task.wish().equals(Optional.of(Verb.CANCEL)) -> machine.abortStage();
            case TaskInput.Note note when task.runs() -> machine.notes.put(note.name(), note.text());
            case TaskInput.Done done when due(task).equals(Optional.of(done.work())) -> machine.advance(done);
            case TaskInput.Failed failed
            when task.runs() && due(task).equals(Optional.of(failed.work())) -> machine.fail(failed.why());
            default -> {}
        }
        return machine.result();
    }

    static Optional<Work> due(TaskRecord task) {
        Position at = task.position();
        Work.Kind kind;
        if (task.state() == RolloutState.ROLLING_BACK) {
            kind = Work.Kind.RESTORE_STEP;
        } else if (task.state() != RolloutState.RUNNING) {
            kind = Work.Kind.TIDY;
        } else if (!at.verified()) {
            kind = Work.Kind.VERIFY;
        } else {
            kind = at.step() < task.stages().get(at.stage()).steps() ? Work.Kind.RUN_STEP : Work.Kind.FINISH_STAGE;
        }
        return task.runs() || task.memory().untidy()
                ? Optional.of(new Work(kind, at.attempt(), at.stage(), at.step()))
                : Optional.empty();
    }

    private Transition result() {
        Optional<Duration> duration = startedAt.flatMap(
                start -> endedAt.map(end -> end.isBefore(start) ? Duration.ZERO : Duration.between(start, end)));
        return new Transition(
                new TaskRecord(
                        before.assignment(),
                        state,
                        wish,
                        tenure,
                        position,
                        List.copyOf(stages),
                        new TaskRecord.Memory(checkpoint, outputs, notes, untidy),
                        new PlanStatus.TaskTimes(startedAt, endedAt, duration),
                        reason,
                        before.sequence() + events.size(),
                        marks),
                events);
    }

    // ---- orders

    private void applyOrder(TaskInput.Order order) {
        TaskGuards.refusal(before, order.verb()).ifPresent(why -> {
            throw RolloutException.Kind.REFUSED.because(
                    before.tenant() + " refuses the " + order.verb().text() + ": " + why);
        });
        by = Optional.of(order.by());
        if (order.verb() == Verb.ROLLBACK) {
            position = position.overwriting(order.overwrite());
        }
        if (order.verb() == Verb.RETRY) {
            retry(order);
        } else if (order.verb() == Verb.RESUME) {
            resume();
        } else if (order.verb() == Verb.APPROVE) {
            marks.add(Mark.APPROVED);
            emit(Kind.TASK_RESUMED, "approved", true);
        } else if (order.verb() == Verb.SKIP) {
            marks.add(Mark.SKIPPED);
            emit(Kind.STOP_REQUESTED, "order", order.verb().text());
            if (TaskGuards.refusal(before, Verb.CANCEL).isEmpty()) {
                stop(Verb.CANCEL);
            }
        } else if (before.runs()) {
            wish = Optional.of(order.verb());
            emit(Kind.STOP_REQUESTED, "order", order.verb().text());
        } else {
            stop(order.verb());
        }
    }

    private void retry(TaskInput.Order order) {
        position = position.retry(order.afresh() ? 0 : position.stage(), order.overwrite());
        checkpoint = checkpoint.filter(_ -> !order.afresh());
        for (int i = position.stage(); i < stages.size(); i++) {
            stages.set(i, stages.get(i).queuedAgain());
        }
        marks.remove(Mark.HAS_FAILED);
        enqueue(RolloutState.QUEUED);
        emit(
                Kind.TASK_RETRIED,
                "fromCheckpoint",
                checkpoint.isPresent(),
                "stage",
                stage().name(),
                "overwrite",
                order.overwrite());
    }

    private void resume() {
        wish = Optional.empty();
        emit(Kind.TASK_RESUMED);
        if (state == RolloutState.PAUSED && tenure.isPresent()) {
            beginStage();
        } else if (state == RolloutState.PAUSED) {
            state = RolloutState.QUEUED;
        }
    }

    /// Carries out a pause, a cancellation or a rollback, between two stages.
    private void stop(Verb verb) {
        wish = Optional.empty();
        if (verb == Verb.PAUSE) {
            state = RolloutState.PAUSED;
            emit(Kind.TASK_PAUSED, "before", stage().name());
        } else if (state == RolloutState.ROLLBACK_QUEUED || state == RolloutState.ROLLING_BACK) {
            failRollback("the rollback was cancelled");
        } else if (verb == Verb.ROLLBACK && TaskGuards.hasChanges(stages)) {
            position = position.rollback();
            checkpoint = Optional.empty();
            enqueue(RolloutState.ROLLBACK_QUEUED);
            emit(Kind.ROLLBACK_QUEUED, "overwrite", position.overwrites());
        } else {
            end(RolloutState.CANCELLED);
            emit(Kind.TASK_CANCELLED);
        }
    }

    private void enqueue(RolloutState queued) {
        state = queued;
        tenure = Optional.empty();
        endedAt = Optional.empty();
        untidy = false;
        reason = "";
    }

    // ---- drivers

    private void start(Tenure given) {
        tenure = Optional.of(given);
        startedAt = startedAt.or(() -> Optional.of(now));
        if (state == RolloutState.QUEUED) {
            emit(Kind.TASK_STARTED, "node", given.node());
            beginStage();
        } else {
            state = RolloutState.ROLLING_BACK;
            emit(Kind.TASK_ROLLING_BACK, "node", given.node());
            restoreNextStage();
        }
    }

    private void adopt(TaskInput.Adopt driver) {
        if (tenure.orElseThrow().token() >= driver.token()) {
            return;
        }
        tenure = Optional.of(new Tenure(tenure.orElseThrow().slot(), driver.node(), driver.token()));
        emit(Kind.TASK_TAKEN_OVER, "node", driver.node());
        if (wish.equals(Optional.of(Verb.CANCEL))) {
            abortStage();
        }
    }

    private void abortStage() {
        fail("it was cancelled while its driver or its checkpoint store was away");
    }

    private void beginStage() {
        state = RolloutState.RUNNING;
        // A step counts as begun before it runs, because its driver may die between its change and the next write.
        setStageState(RolloutState.RUNNING, Math.max(1, stage().begun()));
        emit(Kind.STAGE_STARTED, "stage", stage().name());
    }

    private void advance(TaskInput.Done done) {
        switch (done.work().kind()) {
            case VERIFY -> position = position.afterVerification();
            case RUN_STEP -> {
                outputs = done.outputs().or(() -> outputs);
                position = position.at(position.stage(), position.step() + 1);
                setStageState(RolloutState.RUNNING, Math.clamp(position.step() + 1L, stage().begun(), stage().steps()));
            }
            case FINISH_STAGE -> finishStage(done.health());
            case RESTORE_STEP -> restored();
            case TIDY -> untidy = false;
        }
    }

    private void finishStage(String health) {
        stages.set(
                position.stage(),
                new StageRecord(stage().name(), stage().steps(), stage().steps(), RolloutState.COMPLETED, health));
        emit(Kind.STAGE_SUCCEEDED, "stage", stage().name(), "health", health);
        checkpoint = tenure.map(Tenure::token);
        outputs = Optional.empty();
        if (position.stage() + 1 < stages.size()) {
            position = position.at(position.stage() + 1, 0);
            wish.ifPresentOrElse(this::stop, this::beginStage);
        } else if (wish.equals(Optional.of(Verb.ROLLBACK))) {
            stop(Verb.ROLLBACK);
        } else { // after the last stage there is nothing left to pause or cancel
            end(RolloutState.COMPLETED);
            emit(Kind.TASK_COMPLETED);
        }
    }

    private void fail(String why) {
        outputs = Optional.empty();
        if (state == RolloutState.ROLLING_BACK) {
            setStageState(RolloutState.ROLLBACK_FAILED, stage().begun());
            emit(Kind.STAGE_ROLLBACK_FAILED, "stage", stage().name(), "reason", why);
            failRollback(why);
            return;
        }
        marks.add(Mark.HAS_FAILED);
        setStageState(RolloutState.FAILED, stage().begun());
        emit(Kind.STAGE_FAILED, "stage", stage().name(), "reason", why);
        reason = "stage " + stage().name() + ": " + why;
        wish.filter(verb -> verb != Verb.PAUSE).ifPresentOrElse(this::stop, () -> {
            end(RolloutState.FAILED);
            emit(Kind.TASK_FAILED, "stage", stage().name());
        });
    }

    // ---- rollback

    private void restoreNextStage() {
        OptionalInt latest = IntStream.range(0, stages.size())
                .filter(i -> stages.get(i).begun() > 0)
                .max();
        if (latest.isEmpty()) {
            notes.clear();
            end(RolloutState.ROLLED_BACK);
            emit(Kind.TASK_ROLLED_BACK);
        } else if (wish.isPresent()) {
            stop(wish.get());
        } else {
            position =
                    position.at(latest.getAsInt(), stages.get(latest.getAsInt()).begun() - 1);
            setStageState(RolloutState.ROLLING_BACK, stage().begun());
            emit(Kind.STAGE_ROLLING_BACK, "stage", stage().name());
        }
    }

    private void restored() {
        if (position.step() > 0) {
            setStageState(RolloutState.ROLLING_BACK, position.step());
            position = position.at(position.stage(), position.step() - 1);
        } else {
            setStageState(RolloutState.ROLLED_BACK, 0);
            emit(Kind.STAGE_ROLLED_BACK, "stage", stage().name());
            restoreNextStage();
        }
    }

    private void failRollback(String why) {
        String restored = names(stage -> stage.state() == RolloutState.ROLLED_BACK);
        String remaining = names(stage -> stage.begun() > 0);
        reason = why + "; restored: " + (restored.isEmpty() ? "nothing" : restored) + "; not restored: " + remaining;
        end(RolloutState.ROLLBACK_FAILED);
        emit(Kind.TASK_ROLLBACK_FAILED, "restored", restored, "remaining", remaining);
    }

    // ---- actions

    private void end(RolloutState how) {
        state = how;
        wish = Optional.empty();
        tenure = Optional.empty();
        endedAt = Optional.of(now);
        if (how != RolloutState.FAILED) { // a retry needs the checkpoint
            checkpoint = Optional.empty();
            untidy = startedAt.isPresent();
        }
    }

    private StageRecord stage() {
        return stages.get(position.stage());
    }

    private void setStageState(RolloutState next, int begun) {
        stages.set(position.stage(), new StageRecord(stage().name(), stage().steps(), begun, next, ""));
    }

    private String names(Predicate<StageRecord> which) {
        return stages.reversed().stream().filter(which).map(StageRecord::name).collect(Collectors.joining(", "));
    }

    private void emit(Kind kind, Object... keysAndValues) {
        Map<String, String> details = EventDetails.of(kind, stages, position, keysAndValues);
        by.filter(_ -> events.isEmpty()).ifPresent(who -> details.put("by", who));
        events.add(new RolloutEvent(
                before.plan(), before.tenant(), before.sequence() + events.size() + 1, 0, now, kind, details));
    }
}
