package dev.hypha.testkit.internal.mix;

import dev.hypha.Call;
import dev.hypha.DistributedRuntime;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/// Functions whose results show in which order a queue has started them, by the clock that simulated nodes share.
public final class QueueFunctions {
    /// The parents of [#waitsForChild] that have begun, and that run.
    private static final AtomicInteger BEGUN = new AtomicInteger();

    private static final AtomicInteger RUNNING = new AtomicInteger();

    private QueueFunctions() {}

    /// Returns a call that needs the one [Mix#RESOURCE] of a node, and whose result is the time of its start.
    public static Call<Long> servedAt(String node, int millis) {
        return QueueFunctionsCalls.served(millis)
                .on(Placement.onNode(new NodeId(node)).requiring(Mix.RESOURCE, 1));
    }

    @DistributedFunction
    static long served(int millis) throws InterruptedException {
        long start = System.nanoTime();
        Thread.sleep(millis);
        return start;
    }

    /// Returns when it had spawned all its children, and then when each has started.
    @DistributedFunction
    public static long[] servesChildren(String node, int count, int millis) throws InterruptedException {
        return serve(TaskContext.current().runtime(), node, count, millis);
    }

    /// The same for the program of a runtime.
    public static long[] serve(DistributedRuntime runtime, String node, int count, int millis)
            throws InterruptedException {
        List<JoinHandle<Long>> calls = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            calls.add(runtime.spawn(servedAt(node, millis)));
        }
        long[] times = new long[count + 1];
        times[0] = System.nanoTime();
        for (int i = 0; i < count; i++) {
            times[i + 1] = calls.get(i).join();
        }
        return times;
    }

    /// Returns how many such parents ran when it began, on all nodes.
    ///
    /// @param meeting its child waits until so many parents have begun
    @DistributedFunction
    public static int waitsForChild(int meeting) throws InterruptedException {
        BEGUN.incrementAndGet();
        int running = RUNNING.incrementAndGet();
        try {
            TaskContext.current()
                    .runtime()
                    .spawn(QueueFunctionsCalls.meets(meeting))
                    .join();
            return running;
        } finally {
            RUNNING.decrementAndGet();
        }
    }

    @DistributedFunction
    static void meets(int parents) throws InterruptedException {
        Thread.sleep(1);
        while (BEGUN.get() < parents) {
            TaskContext.current()
                    .runtime()
                    .spawn(QueueFunctionsCalls.served(50))
                    .join();
        }
    }

    /// Returns the number of calls in a tree with a leaf beside each call of a chain.
    @DistributedFunction
    public static int descends(int depth) throws InterruptedException {
        if (depth == 0) {
            return 1;
        }
        DistributedRuntime runtime = TaskContext.current().runtime();
        JoinHandle<Integer> deep = runtime.spawn(QueueFunctionsCalls.descends(depth - 1));
        return 1 + runtime.spawn(QueueFunctionsCalls.descends(0)).join() + deep.join();
    }
}
