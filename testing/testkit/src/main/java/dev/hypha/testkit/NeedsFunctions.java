package dev.hypha.testkit;

import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;

/// The functions of [NeedsSuite].
final class NeedsFunctions {
    private NeedsFunctions() {}

    @DistributedFunction(processors = 100_000, memory = "900TB")
    static int huge() {
        return 1;
    }

    @DistributedFunction(memory = "1KB", maxPerNode = 2)
    static String twoAtOnce(String probe) throws InterruptedException {
        return ContractFunctions.blocks(probe);
    }

    /// Spawns a small child on a node when the probe is opened.
    @DistributedFunction
    static int parent(String probe, String node) throws InterruptedException {
        var _ = ContractFunctions.blocks(probe);
        return TaskContext.current()
                .runtime()
                .spawn(ContractFunctionsCalls.add(1, 2).memory("1KB").on(Placement.onNode(new NodeId(node))))
                .join();
    }
}
