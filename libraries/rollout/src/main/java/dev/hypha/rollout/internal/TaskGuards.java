package dev.hypha.rollout.internal;

import dev.hypha.rollout.RolloutState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Decides which orders a task accepts, and says why it refuses the others.
final class TaskGuards {
    private TaskGuards() {}

    /// Also applies the rules of the plan.
    static Optional<String> refusal(PlanTasks plan, TaskRecord task, TaskInput.Verb verb) {
        if (verb == TaskInput.Verb.APPROVE) {
            return plan.awaitsApproval(task) ? Optional.empty() : Optional.of("it is not its turn for an approval");
        } else if (verb == TaskInput.Verb.RESUME && task.waits() && plan.awaitsApproval(task)) {
            return Optional.of("it waits for an approval; give it with 'hypha plan approve'");
        }
        return refusal(task, verb)
                .or(() -> plan.rules()
                        .maxRetries()
                        .filter(max -> verb == TaskInput.Verb.RETRY && task.retries() >= max)
                        .map(max -> "it has used up max-retries, which is " + max
                                + "; skip it, roll it back, or submit a new plan"));
    }

    static Optional<String> refusal(TaskRecord task, TaskInput.Verb verb) {
        RolloutState state = task.state();
        Optional<TaskInput.Verb> wish = task.wish();
        if (verb == TaskInput.Verb.SKIP && task.isSkipped()) {
            return Optional.of("it is already skipped");
        } else if (wish.isPresent()
                && (wish.get() == verb
                        || (wish.get() != TaskInput.Verb.PAUSE
                                && (verb == TaskInput.Verb.PAUSE || verb == TaskInput.Verb.RESUME)))) {
            return Optional.of(
                    "its " + wish.get().text() + " is already ordered, and takes effect after the current stage");
        }
        boolean accepted = switch (verb) {
            case PAUSE -> state == RolloutState.QUEUED || state == RolloutState.RUNNING;
            case RESUME -> state == RolloutState.PAUSED || wish.isPresent();
            case CANCEL -> state.isActive() || state == RolloutState.PAUSED || state == RolloutState.FAILED;
            case RETRY -> state == RolloutState.FAILED;
            case SKIP -> state == RolloutState.QUEUED || !(state.isActive() || state == RolloutState.COMPLETED);
            case APPROVE ->
                (state == RolloutState.QUEUED || state == RolloutState.PAUSED)
                        && !task.marks().contains(TaskRecord.Mark.APPROVED);
            case ROLLBACK ->
                switch (state) {
                    case ROLLBACK_QUEUED, ROLLING_BACK, ROLLED_BACK -> false;
                    case CANCELLED -> hasChanges(task.stages());
                    default -> true;
                };
        };
        return accepted ? Optional.empty() : Optional.of(advice(task));
    }

    static boolean hasChanges(List<TaskRecord.StageRecord> stages) {
        return stages.stream().anyMatch(stage -> stage.begun() > 0);
    }

    static List<String> accepted(PlanTasks plan, TaskRecord task) {
        return Stream.of(TaskInput.Verb.values())
                .filter(verb -> refusal(plan, task, verb).isEmpty())
                .map(TaskInput.Verb::text)
                .toList();
    }

    private static String advice(TaskRecord task) {
        return switch (task.state()) {
            case QUEUED, RUNNING -> "it is " + task.state().text() + ", and continues by itself";
            case PAUSED -> "it is paused; resume it, cancel it, or roll it back";
            case FAILED -> "it has failed, and only a retry makes it run again";
            case COMPLETED -> "it has completed, and can only be rolled back";
            case CANCELLED ->
                hasChanges(task.stages())
                        ? "it is cancelled, and can only be rolled back"
                        : "it was cancelled before it changed anything; submit a new plan";
            case ROLLBACK_QUEUED, ROLLING_BACK -> "it is being rolled back, which can only be cancelled";
            case ROLLBACK_FAILED -> "its rollback has failed; order the rollback again to continue it";
            case ROLLED_BACK -> "it is rolled back; submit a new plan";
        };
    }
}
