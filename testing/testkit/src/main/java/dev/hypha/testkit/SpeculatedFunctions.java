package dev.hypha.testkit;

import dev.hypha.JoinScope;
import dev.hypha.Progress;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;

/// The functions of [SpeculationSuite].
final class SpeculatedFunctions {
    private SpeculatedFunctions() {}

    /// Returns at once for an empty input. Else each run has a probe of its own, and ends when that is opened: with
    /// an exception if it has the mark `throw`.
    ///
    /// @return the run's number and the input
    @DistributedFunction(idempotent = true)
    static String held(String probe, int[] input) throws InterruptedException {
        if (input.length == 0) {
            return "";
        }
        int number = countRun(Probe.named(probe));
        Probe run = run(probe, number);
        String result = "run " + number + " of " + input[0]++;
        try {
            TaskContext.current().report(new Progress(number, 2, ""));
            run.mark(TaskContext.current().node().name());
            run.mark("started");
            run.awaitOpen();
        } catch (InterruptedException e) {
            run.mark("stopped");
            if (run.count("clean up") > 0) {
                run.awaitOpen();
            }
            throw e;
        }
        if (run.count("throw") > 0) {
            throw new IllegalStateException(result);
        }
        return result;
    }

    private static synchronized int countRun(Probe probe) {
        probe.mark("run");
        return probe.count("run");
    }

    static Probe run(String probe, int number) {
        return Probe.named(probe + "/" + number);
    }

    /// Lets a scope speculate, and shows it that [#held] is usually quick.
    static JoinScope<String> speculating(JoinScope<String> scope) throws InterruptedException {
        var _ = scope.speculate();
        for (int i = 0; i < SpeculationSuite.QUICK_CALLS; i++) {
            var _ = scope.spawn(SpeculatedFunctionsCalls.held("", new int[0]).on(ContractSuite.WORKERS));
            var _ = scope.next().orThrow();
        }
        return scope;
    }

    /// One of the two runs is on the node of the scope.
    @DistributedFunction
    static String speculatesInTask(String probe) throws InterruptedException {
        try (JoinScope<String> scope =
                speculating(TaskContext.current().runtime().scope(4))) {
            return scope.spawn(
                            SpeculatedFunctionsCalls.held(probe, new int[] {7}).on(ContractSuite.WORKERS))
                    .join();
        }
    }
}
