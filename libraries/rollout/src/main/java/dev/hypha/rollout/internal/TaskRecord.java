package dev.hypha.rollout.internal;

import dev.hypha.rollout.PlanStatus;
import dev.hypha.rollout.RolloutState;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// A task as it is stored. Only [TaskMachine] changes it. The names of all components are keys of stored JSON.
///
/// @param wish the order that takes effect at the end of the stage
/// @param tenure present while it holds its locks and its slot
/// @param reason why it has failed
/// @param sequence the number of its last event
public record TaskRecord(
        Assignment assignment,
        RolloutState state,
        Optional<TaskInput.Verb> wish,
        Optional<Tenure> tenure,
        Position position,
        List<StageRecord> stages,
        Memory memory,
        PlanStatus.TaskTimes times,
        String reason,
        long sequence,
        Set<Mark> marks) {

    /// The second release stores no marks.
    public TaskRecord {
        marks = Objects.requireNonNullElse(marks, Set.of());
    }

    /// What the state does not show. It has no constants for these, because it is public.
    enum Mark {
        /// Later waves do not wait for the task.
        SKIPPED,
        /// Its wave may start.
        APPROVED,
        /// It counts against `max-failures` until it is retried, also if it is cancelled or rolled back.
        HAS_FAILED
    }

    /// The part that never changes.
    ///
    /// @param index its place in the plan; the tasks are sorted by wave
    public record Assignment(
            String plan, String tenant, int index, int wave, Map<String, Object> settings, List<String> locks) {}

    /// A place among the running tasks of a queue.
    record Slot(String queue, int number) {}

    /// Who runs the task.
    record Tenure(Slot slot, String node, long token) {}

    /// What runs next.
    ///
    /// @param attempt grows with each retry and rollback
    /// @param step the number of the stage's steps stands for its health check and checkpoint
    /// @param verified false until a retry has looked for conflicts
    record Position(int attempt, int stage, int step, boolean verified, boolean overwrites) {
        /// The first step of the first attempt, which has no earlier changes to verify.
        static final Position START = new Position(1, 0, 0, true, false);

        /// The beginning of a retry. One that may overwrite need not look for conflicts.
        Position retry(int fromStage, boolean overwrite) {
            return new Position(attempt + 1, fromStage, 0, overwrite, overwrite);
        }

        /// The beginning of a rollback. Its stage and step are chosen when it starts.
        Position rollback() {
            return new Position(attempt + 1, 0, 0, true, overwrites);
        }

        Position afterVerification() {
            return new Position(attempt, stage, 0, true, overwrites);
        }

        Position overwriting(boolean overwrite) {
            return new Position(attempt, stage, step, verified, overwrite);
        }

        Position at(int nextStage, int nextStep) {
            return new Position(attempt, nextStage, nextStep, verified, overwrites);
        }
    }

    /// A stage of the task.
    ///
    /// @param begun how many of its steps may have changed something, in any attempt
    record StageRecord(String name, int steps, int begun, RolloutState state, String health) {
        static StageRecord queued(String name, int steps) {
            return new StageRecord(name, steps, 0, RolloutState.QUEUED, "");
        }

        /// The stage before a retry. What has begun is kept, because a rollback must still restore it.
        StageRecord queuedAgain() {
            return new StageRecord(name, steps, begun, RolloutState.QUEUED, "");
        }
    }

    /// What the steps have stored.
    ///
    /// @param checkpoint the token of the driver whose checkpoint of the previous stage is the valid one
    /// @param outputs present if the steps of the current stage have changed those of the checkpoint
    /// @param untidy whether the store has pieces that the task no longer needs
    record Memory(
            Optional<Long> checkpoint,
            Optional<Map<String, String>> outputs,
            Map<String, String> notes,
            boolean untidy) {
        static final Memory EMPTY = new Memory(Optional.empty(), Optional.empty(), Map.of(), false);
    }

    String id() {
        return plan() + "/" + tenant();
    }

    String plan() {
        return assignment.plan();
    }

    String tenant() {
        return assignment.tenant();
    }

    boolean runs() {
        return state == RolloutState.RUNNING || state == RolloutState.ROLLING_BACK;
    }

    boolean waits() {
        return state.isActive() && !runs();
    }

    boolean isSkipped() {
        return marks.contains(Mark.SKIPPED);
    }

    /// How often it was retried, as long as no rollback has been ordered.
    int retries() {
        return position.attempt() - 1;
    }
}
