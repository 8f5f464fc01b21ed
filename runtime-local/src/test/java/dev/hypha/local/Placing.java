package dev.hypha.local;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.hypha.DistributedRuntime;
import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.Outcome.Failed;
import dev.hypha.Placement;
import dev.hypha.core.TaskInfo;

/// What tests of placements share: a client, whose calls run on other logical nodes, and questions about them.
final class Placing {
    static final NodeId A = new NodeId("a");
    static final NodeId B = new NodeId("b");

    private Placing() {}

    /// A runtime with a client, to which the test adds nodes.
    static LocalRuntimeBuilder client() {
        return LocalRuntime.builder().node("client", LocalNodeBuilder::client);
    }

    static Failure failure(JoinHandle<?> handle) throws InterruptedException {
        return assertInstanceOf(Failed.class, handle.outcome()).failure();
    }

    /// The number of tasks that run on a node.
    static long running(LocalRuntime runtime, NodeId node) {
        return runtime.tasks(node).stream()
                .filter(task -> task.state() == TaskInfo.State.RUNNING)
                .count();
    }

    /// The name of the node that a call with this placement ran on.
    static String where(DistributedRuntime runtime, Placement placement) throws InterruptedException {
        return runtime.spawn(WorkCalls.where().on(placement)).join();
    }
}
