package dev.hypha.testkit;

import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import java.util.concurrent.CountDownLatch;

/// Functions that exceed their time limits.
final class LimitedFunctions {
    private LimitedFunctions() {}

    @DistributedFunction(idempotent = true, timeLimit = "100ms")
    static String hangs(String probe) {
        Probe.named(probe).mark("started");
        try {
            new CountDownLatch(1).await();
            return "all";
        } catch (InterruptedException e) {
            return "a part";
        }
    }

    @DistributedFunction(timeLimit = "1h")
    static long remainingMinutes() {
        return TaskContext.current().remaining().orElseThrow().toMinutes();
    }
}
