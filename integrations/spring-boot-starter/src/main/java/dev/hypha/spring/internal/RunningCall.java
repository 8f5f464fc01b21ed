package dev.hypha.spring.internal;

import dev.hypha.TaskContext;
import dev.hypha.spi.FunctionDescriptor;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/// What Spring's proxies and transaction managers need to know about the call for which a thread works.
final class RunningCall {
    static final ScopedValue<RunningCall> CURRENT = ScopedValue.newInstance();

    private final FunctionDescriptor<?, ?> function;
    private volatile boolean entered;
    private volatile boolean rolledBack;
    private @Nullable RunningCommits commits;

    RunningCall(FunctionDescriptor<?, ?> function) {
        this.function = function;
    }

    FunctionDescriptor<?, ?> function() {
        return function;
    }

    /// Tells the invocation of the function from those that the function makes itself.
    ///
    /// @return true for the first invocation on an object of the function's class
    boolean enter(@Nullable Object target) {
        @Nullable Class<?> type = function.receiverType();
        if (entered || type == null || !type.isInstance(target)) {
            return false;
        }
        entered = true;
        return true;
    }

    /// Records that a transaction was rolled back after the call was asked to stop.
    void markRolledBack() {
        rolledBack = true;
    }

    boolean isRolledBack() {
        return rolledBack;
    }

    static CancellationException rollbackException() {
        return new CancellationException(
                "HYP-BOOT-005 task " + TaskContext.current().id()
                        + " was asked to stop, so its transaction is rolled back;"
                        + " write in a new transaction what must be stored after a stop");
    }

    /// The commits of the call, created on first use.
    synchronized RunningCommits commits() {
        if (commits == null) {
            commits = RunningCommits.ofCurrentCall();
        }
        return commits;
    }
}
