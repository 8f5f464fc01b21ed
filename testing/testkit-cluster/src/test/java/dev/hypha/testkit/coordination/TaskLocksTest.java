package dev.hypha.testkit.coordination;

import static dev.hypha.testkit.coordination.Eventually.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.DistributedRuntime;
import dev.hypha.JoinHandle;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.coordination.Condition;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Hold;
import dev.hypha.core.NodeOptions;
import dev.hypha.local.LocalRuntime;
import dev.hypha.testkit.cluster.ClusterTest;
import dev.hypha.testkit.cluster.Faults;
import dev.hypha.testkit.cluster.OnNode;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class TaskLocksTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Semaphore STUBBORN = new Semaphore(0);

    @DistributedFunction
    static long hold(String ending, Duration ttl) throws InterruptedException {
        Hold hold = Coordination.current().lock("shop/stock", ttl, HOUR);
        Coordination.current()
                .registers("shop", Long.class)
                .put("token", hold.token(), Condition.heldByTask("shop/stock"));
        switch (ending) {
            case "throws" -> throw new IllegalStateException("as planned");
            case "cancelled" -> Thread.sleep(HOUR);
            case "abandoned" -> STUBBORN.acquireUninterruptibly();
            default -> {}
        }
        return TaskContext.current().fencingToken("shop/stock").orElseThrow();
    }

    @DistributedFunction
    static boolean hasToken() {
        return TaskContext.current().fencingToken("shop/stock").isPresent();
    }

    private static long storedToken(Coordination coordination) throws Exception {
        return await(() -> coordination.registers("shop", Long.class).get("token"), Optional::isPresent)
                .orElseThrow()
                .value();
    }

    @ParameterizedTest
    @ValueSource(strings = {"returns", "throws", "cancelled", "abandoned"})
    void lockEndsWithItsTask(String ending) throws Exception {
        try (LocalRuntime runtime = LocalRuntime.builder()
                .options(NodeOptions.DEFAULT.withCancelGrace(Duration.ofMillis(50)))
                .start()) {
            Coordination coordination = Coordination.of(runtime);
            JoinHandle<Long> task = runtime.spawn(TaskLocksTestCalls.hold(ending, HOUR));
            long token = storedToken(coordination);
            if (ending.endsWith("ed")) {
                assertEquals(
                        Optional.of(task.id().toString()),
                        coordination.locks().getFirst().holder().task());
                task.cancel();
            }
            assertTrue(coordination.lock("shop/stock", HOUR, HOUR).token() > token);
            STUBBORN.release(ending.equals("abandoned") ? 1 : 0);
        }
    }

    @Test
    void waiterLendsOutItsSlot() throws Exception {
        try (LocalRuntime runtime = LocalRuntime.builder()
                .options(NodeOptions.DEFAULT.withConcurrency(1))
                .start()) {
            Hold hold = Coordination.of(runtime).lock("shop/stock", HOUR, HOUR);
            JoinHandle<Long> waiter = runtime.spawn(TaskLocksTestCalls.hold("returns", HOUR));
            assertFalse(runtime.spawn(TaskLocksTestCalls.hasToken()).join());
            hold.close();
            assertEquals(hold.token() + 1, waiter.join());
        }
    }

    @ClusterTest(nodes = 1)
    void lockOfAKilledNodeExpires(DistributedRuntime client, Coordination coordination, Faults faults)
            throws Exception {
        client.detach(TaskLocksTestCalls.hold("cancelled", Duration.ofSeconds(3)));
        long token = storedToken(coordination);
        faults.kill("node-1");
        assertTrue(coordination.lock("shop/stock", HOUR, HOUR).token() > token);
    }

    @ClusterTest(nodes = 1)
    void nodeThatLeavesReleasesItsLocks(@OnNode("node-1") Coordination node, Coordination client, Faults faults)
            throws Exception {
        Hold hold = node.lock("office", HOUR, HOUR);
        faults.drain("node-1", HOUR);
        assertFalse(hold.valid());
        assertTrue(client.lock("office", HOUR, HOUR).valid());
        assertEquals(
                CoordinationException.Kind.CLOSED,
                assertThrows(CoordinationException.class, node::locks).kind());
    }

    @ClusterTest(nodes = 1)
    void isolatedLeaderIsInterruptedAndReturnsWithANewToken(@OnNode("node-1") Coordination node, Faults faults)
            throws Exception {
        BlockingQueue<Long> terms = new LinkedBlockingQueue<>();
        CountDownLatch interrupted = new CountDownLatch(1);
        node.stand("office", Duration.ofSeconds(1), hold -> {
            terms.add(hold.token());
            assertThrows(InterruptedException.class, () -> Thread.sleep(HOUR));
            interrupted.countDown();
        });
        long first = terms.take();
        faults.isolate("node-1");
        interrupted.await();
        faults.heal();
        assertTrue(terms.take() > first);
    }
}
