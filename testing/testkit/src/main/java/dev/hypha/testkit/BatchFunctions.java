package dev.hypha.testkit;

import dev.hypha.JoinHandle;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import java.util.ArrayList;
import java.util.List;

/// Functions that compute like a library that knows nothing of Hypha, and functions that wait for each other.
final class BatchFunctions {
    private BatchFunctions() {}

    /// Computes until the test opens the probe, also when it is cancelled.
    ///
    /// @return the name of its node
    @DistributedFunction
    static String computes(String probe, String mark) {
        Probe there = Probe.named(probe);
        there.mark(mark);
        while (!there.isOpen()) {
            Thread.onSpinWait();
        }
        return TaskContext.current().node().name();
    }

    @DistributedFunction
    static void spawnsBatch(String probe, int calls) throws InterruptedException {
        List<JoinHandle<String>> children = new ArrayList<>();
        for (int i = 0; i < calls; i++) {
            children.add(TaskContext.current()
                    .runtime()
                    .spawn(BatchFunctionsCalls.computes(probe, "child " + i).on(ContractSuite.WORKERS)));
        }
        Probe.named(probe).mark("spawned");
        for (JoinHandle<String> each : children) {
            each.join();
        }
    }

    /// Computes until one probe is open, and then waits for another.
    @DistributedFunction
    static void computesAndWaits(String first, String second) throws InterruptedException {
        var _ = computes(first, "computes");
        Probe.named(second).mark("waits");
        Probe.named(second).awaitOpen();
    }

    /// Reports each attempt as `NAME ATTEMPT NODE`, and waits.
    @DistributedFunction(idempotent = true)
    static void attempts(String probe, String name) throws InterruptedException {
        TaskContext task = TaskContext.current();
        Probe.named(probe).mark(name + " " + task.attempt() + " " + task.node().name());
        Probe.named(probe).awaitOpen();
    }

    /// The same without a slow start, in which calls move to the node whose limit happens to grow first.
    @DistributedFunction(maxPerNode = 100)
    static void together(String probe, String name) throws InterruptedException {
        attempts(probe, name);
    }
}
