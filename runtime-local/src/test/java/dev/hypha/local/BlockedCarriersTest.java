package dev.hypha.local;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.DistributedRuntime;
import dev.hypha.JoinHandle;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.testkit.internal.Await;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/// Calls that wait for the initialization of a class keep their carriers.
@Timeout(60)
@Isolated("blocks all virtual threads")
class BlockedCarriersTest {
    private static final CompletableFuture<Integer> LOADED_RATE = new CompletableFuture<>();
    private static final AtomicInteger BEGUN = new AtomicInteger();

    private final VirtualThreadSchedulerMXBean scheduler =
            ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);

    private static final class Rates {
        static final int RATE = LOADED_RATE.join();
    }

    @DistributedFunction
    static int rate() {
        BEGUN.incrementAndGet();
        return Rates.RATE;
    }

    /// The scheduler starts no carrier for a task that enters a queue behind others. Each new thread picks a queue.
    private static void leaveNoQueueEmpty() throws InterruptedException {
        for (int each = 0; each < 200; each++) {
            Thread.ofPlatform().start(() -> Thread.startVirtualThread(() -> {})).join();
        }
    }

    @Test
    void callsEndWhenTheirStaticInitializerWaitsForAnotherVirtualThread() throws InterruptedException {
        int carriers = scheduler.getParallelism();
        try (DistributedRuntime runtime = LocalRuntime.start()) {
            List<JoinHandle<Integer>> calls = new ArrayList<>();
            try {
                for (int each = 0; each < 5 * carriers; each++) {
                    calls.add(runtime.spawn(BlockedCarriersTestCalls.rate()));
                }
                Await.until(() -> BEGUN.get() >= carriers);
                leaveNoQueueEmpty();
                Thread.startVirtualThread(() -> LOADED_RATE.complete(19));
                for (JoinHandle<Integer> call : calls) {
                    assertEquals(19, call.join());
                }
            } finally {
                LOADED_RATE.complete(0); // a failure must not block the other tests
            }
            Await.until(() -> scheduler.getParallelism() == carriers);
        }
    }
}
