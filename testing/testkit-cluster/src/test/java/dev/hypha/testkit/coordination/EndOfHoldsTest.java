package dev.hypha.testkit.coordination;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.coordination.Condition;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.Hold;
import dev.hypha.coordination.LockInfo;
import dev.hypha.coordination.Subscription;
import dev.hypha.core.NodeOptions;
import dev.hypha.local.LocalRuntime;
import dev.hypha.testkit.cluster.ClusterTest;
import dev.hypha.testkit.cluster.Faults;
import dev.hypha.testkit.cluster.OnNode;
import dev.hypha.testkit.internal.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What holders are told, and whom a runtime waits for. `HolderSimulationTest` has the faults.
@Timeout(120)
class EndOfHoldsTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Semaphore MAY_END = new Semaphore(0);
    private static final BlockingQueue<String> TOLD = new LinkedBlockingQueue<>();

    @DistributedFunction
    static void stubborn(boolean wantsNotice) throws InterruptedException {
        Hold hold = Coordination.current().lock("office", HOUR, HOUR);
        if (wantsNotice) {
            hold.beforeLoss(Duration.ofMinutes(30), () -> TOLD.add("notice, valid: " + hold.valid()));
        } else {
            hold.onLost(() -> TOLD.add("lost, valid: " + hold.valid()));
        }
        TOLD.add("holds");
        MAY_END.acquireUninterruptibly();
        hold.close();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {"false; lost, valid: false", "true; notice, valid: true"})
    void anAbandonedFunctionIsToldAndKeepsItsLockForTheNotice(boolean wantsNotice, String told) throws Exception {
        try (LocalRuntime runtime = LocalRuntime.builder()
                .options(NodeOptions.DEFAULT.withCancelGrace(Duration.ofMillis(50)))
                .start()) {
            Coordination coordination = Coordination.of(runtime);
            JoinHandle<?> call = runtime.spawn(EndOfHoldsTestCalls.stubborn(wantsNotice));
            assertEquals("holds", TOLD.take());

            call.cancel();

            assertEquals(told, TOLD.take());
            Await.until(() -> coordination.lockInfo("office").isPresent() == wantsNotice);
            MAY_END.release();
            Await.until(() -> MAY_END.availablePermits() == 0); // or the function of the next case may take it
            coordination.lock("office", HOUR, HOUR).close();
        }
    }

    @ClusterTest(nodes = 1)
    void aNodeThatLeavesKeepsALockUntilItsHolderHasStoppedAndWritten(
            @OnNode("node-1") Coordination node, Coordination client, Faults faults) throws Exception {
        Hold hold = node.lock("office", HOUR, HOUR);
        CountDownLatch lost = new CountDownLatch(1);
        hold.onLost(lost::countDown);
        FutureTask<Hold> waiter = new FutureTask<>(() -> node.lock("office", HOUR, HOUR));
        Thread.startVirtualThread(waiter);
        Await.until(() -> !client.lockInfo("office").orElseThrow().waiters().isEmpty());
        FutureTask<Boolean> drain = new FutureTask<>(() -> {
            faults.drain("node-1", HOUR);
            return true;
        });
        Thread.startVirtualThread(drain);

        lost.await();
        assertHas(assertThrows(ExecutionException.class, waiter::get), "HYP-RUN-001", "takes no more locks");
        assertFalse(hold.valid());
        assertEquals(Optional.empty(), client.tryLock("office", HOUR));
        node.registers("office", Long.class).put("sent", 17L, hold.condition());
        hold.close();

        assertTrue(drain.get());
        assertEquals(Optional.empty(), client.lockInfo("office"));
    }

    private static LocalRuntime patientRuntime() {
        return LocalRuntime.builder()
                .node("a", _ -> {})
                .node("b", _ -> {})
                .options(NodeOptions.DEFAULT.withDrainTimeout(HOUR))
                .start();
    }

    @Test
    void aRuntimeDoesNotWaitForThreadsThatHaveEndedAreIdleOrCloseIt() throws Exception {
        List<Hold> holds = new ArrayList<>();
        try (ExecutorService pool = Executors.newSingleThreadExecutor();
                LocalRuntime runtime = patientRuntime()) {
            Coordination coordination = Coordination.of(runtime.node(new NodeId("b")));
            FutureTask<Hold> taken = new FutureTask<>(() -> coordination.lock("ended", HOUR, HOUR));
            Thread.startVirtualThread(taken).join();
            holds.add(taken.get());
            holds.add(pool.submit(() -> coordination.lock("idle", HOUR, HOUR)).get());
            holds.add(coordination.lock("closing", HOUR, HOUR));
        }

        assertTrue(holds.stream().noneMatch(Hold::valid));
    }

    @Test
    void aRuntimeWaitsForEachThreadThatHasUsedAHold() throws Exception {
        CountDownLatch lost = new CountDownLatch(1);
        CountDownLatch used = new CountDownLatch(2);
        FutureTask<Long> last;
        try (LocalRuntime runtime = patientRuntime()) {
            Coordination coordination = Coordination.of(runtime);
            Hold hold = coordination.lock("office", HOUR, HOUR);
            hold.onLost(lost::countDown);
            Thread first = Thread.startVirtualThread(new FutureTask<>(() -> {
                var _ = hold.token();
                used.countDown();
                return used.await(1, TimeUnit.HOURS);
            }));
            Await.until(() -> used.getCount() == 1);
            last = new FutureTask<>(() -> {
                try (hold) {
                    Condition held = hold.condition();
                    used.countDown();
                    lost.await();
                    return writeSlowly(coordination, held);
                }
            });
            Thread.startVirtualThread(last);
            first.join();
        }

        assertEquals(17, last.get());
    }

    /// The pause gives a runtime that does not wait, or interrupts again, the time for that.
    private static long writeSlowly(Coordination coordination, Condition held) throws InterruptedException {
        Thread.sleep(200);
        return coordination
                .registers("office", Long.class)
                .put("sent", 17L, held)
                .value();
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void aLeaderOnAnotherLogicalNodeIsInterruptedOnceAndStillWrites(boolean wantsNotice, boolean resigns)
            throws Exception {
        CountDownLatch leads = new CountDownLatch(1);
        CompletableFuture<Long> written = new CompletableFuture<>();
        try (LocalRuntime runtime = patientRuntime()) {
            Coordination coordination = Coordination.of(runtime.node(new NodeId("b")));
            Subscription candidacy = coordination.stand("office", HOUR, hold -> {
                if (wantsNotice) {
                    hold.beforeLoss(Duration.ofMinutes(1), Thread.currentThread()::interrupt);
                }
                leads.countDown();
                assertThrows(InterruptedException.class, () -> Thread.sleep(HOUR));
                written.complete(writeSlowly(coordination, hold.condition()));
            });
            leads.await();
            if (resigns) {
                candidacy.close();
            }
        }

        assertEquals(17, written.getNow(0L));
    }

    @Test
    void aHoldThatIsNeverClosedIsLostAtTheTimeout() throws Exception {
        CountDownLatch lost = new CountDownLatch(1);
        try (LocalRuntime runtime = LocalRuntime.builder()
                .options(NodeOptions.DEFAULT.withDrainTimeout(Duration.ofMillis(200)))
                .start()) {
            Hold hold = Coordination.of(runtime).lock("office", HOUR, HOUR);
            hold.beforeLoss(Duration.ofMillis(1), () -> {});
            hold.onLost(lost::countDown);
        }

        lost.await();
    }

    @Test
    void aNoticeMustFitIntoTheTtl() throws Exception {
        try (LocalRuntime runtime = LocalRuntime.start();
                Hold hold = Coordination.of(runtime).lock("office", Duration.ofMinutes(10), HOUR)) {
            assertHas(
                    assertThrows(IllegalArgumentException.class, () -> hold.beforeLoss(HOUR, () -> {})),
                    "a notice of 3600000 ms needs twice that as the TTL, and the lock 'office' has 600000 ms");
            hold.beforeLoss(Duration.ofMinutes(5), () -> {});
            assertThrows(IllegalArgumentException.class, () -> hold.renew(Duration.ofMinutes(9)));
        }
    }

    @Test
    @Tag("large")
    void holdsThatAreRenewedTogetherAreConfirmedOrLostEachByItself() throws Exception {
        try (LocalRuntime runtime = LocalRuntime.start()) {
            Coordination coordination = Coordination.of(runtime);
            List<Hold> holds = new ArrayList<>();
            for (int each = 0; each < 600; each++) {
                holds.add(coordination.lock("orders/" + each, Duration.ofSeconds(20), HOUR));
            }
            Hold revoked = holds.remove(300);
            assertTrue(coordination.forceRelease(revoked.lock(), revoked.token()));

            Await.until(() -> !revoked.valid()
                    && coordination.locks().stream()
                            .map(LockInfo::holder)
                            .allMatch(each -> each.age().plus(each.remaining()).toSeconds() > 21));

            assertTrue(holds.stream().allMatch(Hold::valid));
        }
    }
}
