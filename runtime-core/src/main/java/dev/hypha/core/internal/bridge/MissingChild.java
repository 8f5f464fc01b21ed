package dev.hypha.core.internal.bridge;

import dev.hypha.Failure;
import dev.hypha.TaskId;

/// Marks the failure of a call that has not begun, because its node cannot start a child process. The caller tries the
/// other nodes, and the failure with its stack is the outcome only if all refuse.
public final class MissingChild {
    private static final String TYPE = "HYP-PROC-002";
    private static final String TEMPORARY = "a later start may work";

    private MissingChild() {}

    public static Failure.Threw mark(Failure.Threw failure, TaskId call) {
        return FailureNotes.add(failure, TYPE, messageFor(call));
    }

    /// Adds that the node expects a later start to work. Callers of older releases do not wait for that.
    public static Failure.Threw markTemporary(Failure.Threw failure) {
        return FailureNotes.add(failure, TYPE, TEMPORARY);
    }

    public static boolean isTemporary(Failure failure, TaskId call) {
        return isMarked(failure, call)
                && FailureNotes.has(
                        failure,
                        note -> note.type().equals(TYPE) && note.message().equals(TEMPORARY));
    }

    /// The mark names its call, because a parent that has run may throw the same exception.
    public static boolean isMarked(Failure failure, TaskId call) {
        return FailureNotes.has(
                failure, note -> note.type().equals(TYPE) && note.message().equals(messageFor(call)));
    }

    /// As [Failure#mayHaveRun], which is true for every exception.
    public static boolean mayHaveRun(Failure failure, TaskId call) {
        return failure.mayHaveRun() && !isMarked(failure, call);
    }

    private static String messageFor(TaskId call) {
        return "task " + call + " has not begun";
    }
}
