package dev.hypha.testkit;

import dev.hypha.Call;
import dev.hypha.JoinScope;
import dev.hypha.Progress;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import java.time.Duration;

/// The functions that the suites about scopes call, in addition to [ContractFunctions].
final class ScopeFunctions {
    private ScopeFunctions() {}

    /// Throws when another call has reached the probe.
    @DistributedFunction
    static String failsOnceStarted(String probe) throws InterruptedException {
        Probe.named(probe).await("started", 1);
        throw new IllegalStateException("failed on purpose");
    }

    /// The time that a call of a scope with a deadline has inside this task.
    @DistributedFunction
    static long remainingMillisInScope(long scopeMillis) throws InterruptedException {
        try (JoinScope<Long> scope =
                TaskContext.current().runtime().<Long>scope(1).within(Duration.ofMillis(scopeMillis))) {
            return scope.spawn(ContractFunctionsCalls.remainingMillis()).join();
        }
    }

    /// Reports 1 to `last`, then waits for the test.
    @DistributedFunction
    static void reportsUpTo(String probe, int last) throws InterruptedException {
        for (int done = 1; done <= last; done++) {
            TaskContext.current().report(new Progress(done, last, ""));
        }
        Probe.named(probe).mark("reported");
        Probe.named(probe).awaitOpen();
    }

    /// Waits until it is stopped, and then cleans up until the test opens the probe.
    @DistributedFunction
    static void cleansUp(String probe) throws InterruptedException {
        Probe.named(probe).mark("started");
        try {
            Thread.sleep(Duration.ofMinutes(1));
        } finally {
            Probe.named(probe)
                    .mark(TaskContext.current()
                            .cancellation()
                            .reason()
                            .orElseThrow()
                            .name());
            Probe.named(probe).awaitOpen();
            Probe.named(probe).mark("clean");
        }
    }

    /// Returns while a call that is nested some levels below it runs [#cleansUp].
    @DistributedFunction
    static void leavesNested(String probe, int levels) throws InterruptedException {
        Call<Void> child =
                levels == 1 ? ScopeFunctionsCalls.cleansUp(probe) : ScopeFunctionsCalls.leavesNested(probe, levels - 1);
        var _ = TaskContext.current().runtime().spawn(child.on(ContractSuite.WORKERS));
        Probe.named(probe).await("started", 1);
    }
}
