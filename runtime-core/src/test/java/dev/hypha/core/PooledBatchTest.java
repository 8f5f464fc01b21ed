package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.Outcome;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.annotations.Threads;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.core.internal.callee.PooledThread;
import dev.hypha.spi.NeedResources;
import dev.hypha.testkit.internal.Await;
import dev.hypha.transport.Endpoint;
import dev.hypha.transport.Features;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// In a long batch of short calls, a pooled thread reports a result itself. That must equal the way through a virtual
/// thread, which failures and calls with a key take.
@Timeout(120)
class PooledBatchTest {
    private static final int CALLS = 600;
    private static final AtomicInteger STRAY_INTERRUPTS = new AtomicInteger();

    private final FakeTransport.Network network = new FakeTransport.Network();
    private final Node worker =
            TestNodes.node("worker", new FakeTransport(network), Map.of(NeedResources.PROCESSORS, 1L));
    private final Node client = TestNodes.node(TestNodes.CLIENT, new FakeTransport(network), NodeOptions.DEFAULT);
    private final AtomicInteger sentByPooledThreads = new AtomicInteger();

    @DistributedFunction(threads = Threads.POOLED)
    static int square(int number) {
        for (long begun = System.nanoTime(); System.nanoTime() - begun < 1_000_000; ) {
            Thread.onSpinWait();
        }
        if (Thread.interrupted() && !TaskContext.current().cancellation().isRequested()) {
            STRAY_INTERRUPTS.incrementAndGet();
        }
        if (number % 7 == 0) {
            throw new IllegalArgumentException("bad input " + number);
        }
        return number * number;
    }

    @BeforeEach
    void connect() throws InterruptedException {
        network.features = Features.ALL;
        network.afterSend = frame -> {
            if (frame instanceof OutgoingOutcome && Thread.currentThread() instanceof PooledThread) {
                sentByPooledThreads.incrementAndGet();
            }
        };
        client.peers().add(worker.listen(Endpoint.parse("memory:worker")));
        assertTrue(client.peers().awaitConnected(ChannelFixture.WAIT));
    }

    @AfterEach
    void nothingStays() {
        try (worker;
                client) {
            Await.until(() -> NodeBridge.of(worker).held().isEmpty()
                    && NodeBridge.of(client).held().isEmpty());
        }
    }

    @ParameterizedTest(name = "with keys: {0}")
    @ValueSource(booleans = {false, true})
    void eachCallHasItsOwnOutcome(boolean withKeys) throws InterruptedException {
        List<JoinHandle<Integer>> calls = new ArrayList<>();
        for (int i = 0; i < CALLS; i++) {
            Call<Integer> call = PooledBatchTestCalls.square(i);
            calls.add(client.spawn(withKeys ? call.idempotencyKey("key " + i) : call));
        }
        Random random = new Random(1);
        Set<Integer> cancelled = new HashSet<>();
        for (int i = 0; i < CALLS; i++) {
            if (i % 5 == 0) {
                int soon = random.nextInt(i, Math.min(i + 30, CALLS));
                cancelled.add(soon);
                calls.get(soon).cancel();
            }
            if (!(calls.get(i).outcome() instanceof Outcome.Failed<?>(var _, Failure why))) {
                assertEquals(i * i, calls.get(i).join());
            } else if (why instanceof Failure.Cancelled) {
                assertTrue(cancelled.contains(i));
            } else {
                assertTrue(why.message().contains("bad input " + i), why::message);
            }
        }
        assertEquals(0, STRAY_INTERRUPTS.get());
        assertEquals(!withKeys, sentByPooledThreads.get() > 0);
    }
}
