package dev.hypha.cluster;

import dev.hypha.Call;
import dev.hypha.NodeId;
import dev.hypha.Outcome;
import dev.hypha.Placement;
import dev.hypha.Progress;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CountDownLatch;
import org.slf4j.LoggerFactory;

/// Functions that harm the process in which they run.
final class Harmful {
    private Harmful() {}

    @DistributedFunction
    static void fillHeap() {
        Deque<long[]> rows = new ArrayDeque<>();
        while (rows.add(new long[2_048])) {
            Thread.onSpinWait();
        }
    }

    @DistributedFunction
    static void reportAndWait() throws InterruptedException {
        TaskContext.current().report(new Progress(1, 2, ""));
        new CountDownLatch(1).await();
    }

    @DistributedFunction(idempotent = true)
    static void exit() {
        System.exit(1);
    }

    @DistributedFunction
    static void neverEnd() {
        TaskContext.current().report(new Progress(1, 2, ""));
        while (true) {
            Thread.onSpinWait();
        }
    }

    /// Logs more than a pipe holds.
    @DistributedFunction
    static void flood() {
        TaskContext.current().report(new Progress(1, 2, ""));
        LoggerFactory.getLogger(Harmful.class).warn("x".repeat(1 << 20));
    }

    @DistributedFunction
    static int length(byte[] bytes) {
        return bytes.length;
    }

    @DistributedFunction
    static byte[] zeros(int length) {
        return new byte[length];
    }

    /// Asks a worker for a result that does not fit into this process.
    @DistributedFunction
    static String fetch(String node, int length) throws InterruptedException {
        Call<byte[]> call = HarmfulCalls.zeros(length).on(Placement.onNode(new NodeId(node)));
        return TaskContext.current().runtime().spawn(call).outcome() instanceof Outcome.Failed<?> failed
                ? failed.failure().code() + " " + failed.failure().message()
                : "it fits";
    }
}
