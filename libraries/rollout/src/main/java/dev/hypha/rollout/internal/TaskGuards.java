package dev.hypha.rollout.internal;

import dev.hypha.rollout.RolloutState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Decides which orders a task accepts, and says why it refuses the others.
final class TaskGuards {
    private TaskGuards() {}

    static Optional<String> refusal(TaskRecord task, TaskInput.Verb verb) {
        RolloutState state = task.state();
        Optional<TaskInput.Verb> wish = task.wish();
        if (wish.isPresent()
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

    static List<String> accepted(TaskRecord task) {
        return Stream.of(TaskInput.Verb.values())
                .filter(verb -> refusal(task, verb).isEmpty())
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
