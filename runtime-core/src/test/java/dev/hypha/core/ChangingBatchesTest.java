package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.Outcome;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.core.internal.scheduling.CallQueue;
import dev.hypha.core.internal.scheduling.ConcurrencyLimit;
import dev.hypha.core.internal.scheduling.FunctionProfile;
import dev.hypha.core.internal.scheduling.QuickCalls;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.NeedResources;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Batches on real threads that differ from what their node has learned, or share it with another.
@Timeout(120)
class ChangingBatchesTest {
    private static final AtomicInteger BEGUN = new AtomicInteger();
    private static volatile CountDownLatch firstPart = new CountDownLatch(1);
    private static volatile boolean released;

    private final Node node = TestNodes.node(
            "node", new FakeTransport(new FakeTransport.Network()), Map.of(NeedResources.PROCESSORS, 1L));

    @DistributedFunction
    static void converts(boolean isDone) throws InterruptedException {
        if (!isDone) {
            BEGUN.incrementAndGet();
            firstPart.await();
        }
    }

    @DistributedFunction(timeLimit = "1h")
    static void downloadsAndComputes() throws InterruptedException {
        BEGUN.incrementAndGet();
        firstPart.await();
        while (!released && !Thread.interrupted()) {
            Thread.onSpinWait();
        }
    }

    @DistributedFunction
    static int compresses(boolean onExit) throws IOException, InterruptedException, ExecutionException {
        Process program =
                TaskContext.current().start(new ProcessBuilder("sh", "-c", "(while kill -0 $PPID; do :; done) & wait"));
        return onExit ? program.onExit().get().exitValue() : program.waitFor();
    }

    @DistributedFunction
    static int fetches() throws IOException, InterruptedException {
        BEGUN.incrementAndGet();
        return TaskContext.current().start(new ProcessBuilder("cat")).waitFor();
    }

    @BeforeEach
    void reset() {
        BEGUN.set(0);
        firstPart = new CountDownLatch(1);
        released = false;
    }

    @AfterEach
    void stop() {
        firstPart.countDown();
        released = true;
        node.parts().executions().all().forEach(Execution::cancel);
        node.close();
    }

    private void spawn(int count, Call<?> call) {
        for (int i = 0; i < count; i++) {
            var _ = node.spawn(call);
        }
    }

    private FunctionProfile profile(FunctionDescriptor<?, ?> function) {
        return node.parts().base().functions().get(function.id()).profile();
    }

    @Test
    void aBatchThatSkipsItsFirstInputsGetsItsLimitBack() throws InterruptedException {
        QuickCalls quick = profile(ChangingBatchesTestCalls.CONVERTS).quick;
        while (quick.needTurns()) {
            node.spawn(ChangingBatchesTestCalls.converts(true)).join();
        }

        spawn(20, ChangingBatchesTestCalls.converts(false));
        Await.until(() -> BEGUN.get() == 20);

        assertTrue(quick.needTurns(), "although no slow call has ended");
    }

    @Test
    void theTimeLimitLeavesOutTheWaitOfACrowdForProcessors() {
        spawn(4, ChangingBatchesTestCalls.downloadsAndComputes());
        Await.until(() -> BEGUN.get() == 4);
        Execution call = node.parts().executions().all().getFirst();
        Duration left = call.remaining().orElseThrow();
        long begun = System.nanoTime();

        firstPart.countDown();

        Await.until(() -> left.minusNanos(System.nanoTime() - begun)
                        .plusMillis(100)
                        .compareTo(call.remaining().orElseThrow())
                < 0);
    }

    @Test
    void aCrowdThatNeverEndsStillReachesItsTimeLimit() throws InterruptedException {
        Duration limit = Duration.ofMillis(300);
        NodeBridge.of(node).slowStart(false);
        List<JoinHandle<Void>> calls = Stream.generate(() -> node.spawn(
                        ChangingBatchesTestCalls.downloadsAndComputes().timeLimit(limit)))
                .limit(4)
                .toList();
        Await.until(() -> BEGUN.get() == 4);

        firstPart.countDown();

        for (JoinHandle<Void> each : calls) {
            assertInstanceOf(
                    Failure.TimedOut.class,
                    assertInstanceOf(Outcome.Failed.class, each.outcome()).failure());
        }
        assertEquals(
                9 * limit.toNanos(),
                AttemptLimit.extension(limit, Duration.ofHours(1).toNanos()));
    }

    @ParameterizedTest(name = "onExit: {0}")
    @ValueSource(booleans = {false, true})
    @Tag("process")
    @EnabledOnOs(value = OS.LINUX, disabledReason = "only Linux has the parents and states of processes in /proc")
    void programsThatWaitPassThoseOfAnotherFunctionThatCompute(boolean onExit) {
        ConcurrencyLimit limit = profile(ChangingBatchesTestCalls.COMPRESSES).limit;
        spawn(10, ChangingBatchesTestCalls.compresses(onExit));
        Await.until(() -> limit.reached()
                .filter(it -> it.reason().contains("their programs use all processors"))
                .isPresent());

        spawn(30, ChangingBatchesTestCalls.fetches());

        Await.until(() -> BEGUN.get() == 30);
        assertTrue(node.parts().executions().queue().read(CallQueue::waitingCalls).stream()
                .map(Execution::profile)
                .anyMatch(profile(ChangingBatchesTestCalls.COMPRESSES)::equals));
    }
}
