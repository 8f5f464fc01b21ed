package dev.hypha.core;

import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.testkit.Probe;

/// The functions of [TwoNodesTest].
final class TwoNodesFunctions {
    private TwoNodesFunctions() {}

    @DistributedFunction
    static void blocks(String probe) throws InterruptedException {
        Probe.named(probe).mark("started");
        Probe.named(probe).awaitOpen();
    }

    @DistributedFunction(nonBlocking = true)
    static void holdsItsEventLoop() throws InterruptedException {
        Thread.sleep(100);
    }

    @DistributedFunction
    static void waitsForDatabaseOf(String node, String probe) throws InterruptedException {
        Probe.named(probe).mark("started");
        TaskContext.current()
                .runtime()
                .spawn(TestFunctionsCalls.add(1, 2)
                        .on(Placement.onNode(new NodeId(node)).requiring("db", 1)))
                .join();
    }
}
