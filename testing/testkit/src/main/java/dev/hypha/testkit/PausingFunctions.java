package dev.hypha.testkit;

import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import java.util.concurrent.CancellationException;

/// Functions that only compute, and pause regularly.
final class PausingFunctions {
    private PausingFunctions() {}

    /// Computes until it is cancelled.
    @DistributedFunction
    static void computes(String probe) {
        Probe.named(probe).mark("computes");
        TaskContext task = TaskContext.current();
        while (true) {
            task.pause();
            Thread.onSpinWait();
        }
    }

    /// Computes until the test opens the probe, also when it is cancelled.
    @DistributedFunction
    static void computesOn(String probe) {
        Probe there = Probe.named(probe);
        there.mark("computes");
        TaskContext task = TaskContext.current();
        boolean told = false;
        while (!there.isOpen()) {
            try {
                task.pause();
            } catch (CancellationException e) {
                if (!told) {
                    told = true;
                    there.mark("goes on");
                }
            }
        }
    }
}
