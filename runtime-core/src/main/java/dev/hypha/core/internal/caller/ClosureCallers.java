package dev.hypha.core.internal.caller;

import dev.hypha.core.internal.callee.RunningCall;
import dev.hypha.core.internal.frames.Callers;
import org.jspecify.annotations.Nullable;

/// Keeps a task's callers for the closures that it gives to Hypha: the dependents of `asStage`, and the tasks of
/// `executor`. These run outside of the task, and would otherwise spawn with the rights of the node.
public final class ClosureCallers {
    private static final ScopedValue<Callers> KEPT = ScopedValue.newInstance();

    private ClosureCallers() {}

    /// The callers of the task or the closure that runs on this thread.
    public static Callers current() {
        @Nullable RunningCall running = RunningCall.currentOrNull();
        return running == null ? kept() : running.callers();
    }

    /// The callers of the closure that runs on this thread.
    public static Callers kept() {
        return KEPT.orElse(Callers.NONE);
    }

    /// Returns a closure that runs for the callers of this thread.
    public static Runnable keeping(Runnable closure) {
        Callers callers = current();
        return callers.isNone() ? closure : () -> run(callers, closure);
    }

    static void run(Callers callers, Runnable closure) {
        if (callers.isNone() && !KEPT.isBound()) {
            closure.run();
        } else {
            ScopedValue.where(KEPT, callers).run(closure);
        }
    }
}
