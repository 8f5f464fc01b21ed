package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.JoinHandle;
import dev.hypha.JoinScope;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.core.internal.scheduling.CallQueue;
import dev.hypha.core.internal.scheduling.FunctionProfile;
import dev.hypha.core.internal.scheduling.Readings;
import dev.hypha.spi.NeedResources;
import dev.hypha.testkit.internal.Await;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// However a batch of blocking calls is spawned, its calls wait for their function's limit, and then all run at once.
@Timeout(120)
class BlockedBatchesTest {
    private static final int CALLS = 200;
    private static final AtomicInteger BEGUN = new AtomicInteger();
    private static final AtomicBoolean LIMITED = new AtomicBoolean();
    private static volatile CountDownLatch shared = new CountDownLatch(1);

    private final Node node = TestNodes.node(
            "node", new FakeTransport(new FakeTransport.Network()), Map.of(NeedResources.PROCESSORS, 1L));
    private final Call<Void> blocks = BlockedBatchesTestCalls.blocks(true);

    @DistributedFunction
    static void blocks(boolean sharesLatch) throws InterruptedException {
        Execution call = Execution.currentOrNull();
        NodeQueue queue = (NodeQueue) call.host.grants();
        LIMITED.compareAndSet(
                false,
                call.hasTurn()
                        && queue.read(CallQueue::waitingCalls).stream()
                                .map(Execution::profile)
                                .anyMatch(call.profile()::equals));
        BEGUN.incrementAndGet();
        (sharesLatch ? shared : new CountDownLatch(1)).await();
    }

    @DistributedFunction
    static void parent() throws InterruptedException {
        for (JoinHandle<Void> each : Stream.generate(
                        () -> TaskContext.current().runtime().spawn(BlockedBatchesTestCalls.blocks(true)))
                .limit(CALLS)
                .toList()) {
            each.join();
        }
    }

    @BeforeEach
    void reset() {
        BEGUN.set(0);
        LIMITED.set(false);
        shared = new CountDownLatch(1);
    }

    @AfterEach
    void stop() {
        shared.countDown();
        node.parts().executions().all().forEach(Execution::cancel);
        node.close();
    }

    private static void allBeginAfterWaiting() {
        Await.until(() -> BEGUN.get() == CALLS);
        assertTrue(LIMITED.get());
        shared.countDown();
    }

    @Test
    void inAScope() throws InterruptedException {
        try (JoinScope<Void> scope = node.scope(CALLS)) {
            for (int i = 0; i < CALLS; i++) {
                var _ = scope.spawn(blocks);
            }
            allBeginAfterWaiting();
        }
    }

    @Test
    void asChildren() throws InterruptedException {
        JoinHandle<Void> parent = node.spawn(BlockedBatchesTestCalls.parent());
        allBeginAfterWaiting();
        parent.join();
    }

    @Test
    void detached() {
        for (int i = 0; i < CALLS; i++) {
            var _ = node.detach(blocks);
        }
        allBeginAfterWaiting();
    }

    @Test
    void callsSeemToWaitForEachOtherOnlyIfAllShareALatch() {
        LimitReadings readings = new LimitReadings(node.parts().executions(), 1);
        FunctionProfile function = node.parts()
                .base()
                .functions()
                .get(BlockedBatchesTestCalls.BLOCKS.id())
                .profile();
        var _ = node.spawn(blocks);
        var _ = node.spawn(blocks);
        Await.until(() -> BEGUN.get() == 2 && readings.blockerOf(function) == Readings.Blocker.SHARED);

        var _ = node.spawn(BlockedBatchesTestCalls.blocks(false));
        Await.until(() ->
                BEGUN.get() == 3 && node.parts().executions().all().stream().noneMatch(Sampling::isComputing));

        assertEquals(Readings.Blocker.UNKNOWN, readings.blockerOf(function));
    }
}
