package dev.hypha.rollout.internal;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// What happens to a task.
public sealed interface TaskInput {

    /// The orders of operators.
    enum Verb {
        PAUSE,
        RESUME,
        CANCEL,
        RETRY,
        ROLLBACK,
        SKIP,
        APPROVE;

        String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// An order.
    ///
    /// @param afresh for a retry
    /// @param overwrite for a retry or a rollback
    /// @param by who gives it
    record Order(Verb verb, boolean afresh, boolean overwrite, String by) implements TaskInput {}

    /// The task gets its turn.
    record Admit(TaskRecord.Tenure tenure) implements TaskInput {}

    /// Another driver continues the task.
    record Adopt(String node, long token) implements TaskInput {}

    /// Nothing works on the task's stage, so a cancellation need not wait for its end.
    record Stalled() implements TaskInput {}

    record Note(String name, String text) implements TaskInput {}

    /// Work has succeeded. It is ignored if other work is due, so it may be repeated.
    ///
    /// @param outputs present if a step has changed them
    record Done(Work work, Optional<Map<String, String>> outputs, String health) implements TaskInput {
        static Done of(Work work) {
            return new Done(work, Optional.empty(), "");
        }
    }

    record Failed(Work work, String why) implements TaskInput {}

    /// What a driver must do for a task.
    record Work(Kind kind, int attempt, int stage, int step) {
        enum Kind {
            /// Asks all steps that have begun whether others have touched their changes.
            VERIFY,
            RUN_STEP,
            /// Checks health, and stores the checkpoint.
            FINISH_STAGE,
            RESTORE_STEP,
            /// Deletes what an ended task no longer needs.
            TIDY
        }
    }
}
