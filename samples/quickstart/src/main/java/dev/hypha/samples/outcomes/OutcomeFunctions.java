package dev.hypha.samples.outcomes;

import dev.hypha.Progress;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;

/// Functions that end in a given way.
final class OutcomeFunctions {
    private OutcomeFunctions() {}

    /// The name of the node that runs this function.
    @DistributedFunction
    static String where() {
        return TaskContext.current().node().name();
    }

    @DistributedFunction
    static String fail() {
        throw new IllegalStateException("as it was asked to");
    }

    /// Reports that it runs, and then never ends.
    @DistributedFunction
    static void hold() throws InterruptedException {
        TaskContext.current().report(new Progress(0, 1, "running"));
        Thread.sleep(Long.MAX_VALUE);
    }

    /// Does the same as [#hold], but could continue on another node from its checkpoint.
    @DistributedFunction(idempotent = true, checkpoint = String.class)
    static void holdBehindCheckpoint() throws InterruptedException {
        TaskContext.current().checkpoint("half way");
        hold();
    }

    @DistributedFunction
    static String salaries() {
        return "nobody may see this";
    }

    /// Crashes every node that runs it, like a call that uses all available memory.
    @DistributedFunction(idempotent = true)
    static void crash() {
        Runtime.getRuntime().halt(1);
    }
}
