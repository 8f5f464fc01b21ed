package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.Outcome;
import dev.hypha.Placement;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.core.internal.scheduling.CallQueue;
import dev.hypha.core.internal.scheduling.Obstacle;
import dev.hypha.spi.NeedResources;
import dev.hypha.spi.internal.DelegatingCall;
import dev.hypha.testkit.internal.Await;
import dev.hypha.transport.Endpoint;
import dev.hypha.transport.Features;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Calls that wait for a processor, on real threads. `BatchesSuite` has what every runtime shows of that.
@Timeout(120)
class ComputingCallsTest {
    private static final int CALLS = 600;
    private static final Set<String> HELD_NODES = ConcurrentHashMap.newKeySet();
    private static final Set<Process> CHILDREN = ConcurrentHashMap.newKeySet();
    private static final AtomicInteger AT_ONCE = new AtomicInteger();
    private static final AtomicInteger AT_ONCE_MAX = new AtomicInteger();
    private static volatile AtomicIntegerArray runs = new AtomicIntegerArray(CALLS);

    private final FakeTransport.Network network = new FakeTransport.Network();
    private final List<Node> nodes = new ArrayList<>();

    /// Computes for as long as its node is held.
    @DistributedFunction
    static String first(int[] numbers) {
        String node = TaskContext.current().node().name();
        while (HELD_NODES.contains(node)) {
            Thread.onSpinWait();
        }
        return numbers[0] + " on " + node;
    }

    @DistributedFunction
    static void counts(int number) {
        runs.incrementAndGet(number);
        AT_ONCE_MAX.accumulateAndGet(AT_ONCE.incrementAndGet(), Math::max);
        long end = System.nanoTime() + (number % 100 == 0 ? 60_000_000 : 1_000_000);
        while (System.nanoTime() - end < 0) {
            Thread.onSpinWait();
        }
        AT_ONCE.decrementAndGet();
    }

    @DistributedFunction
    static int readsChild() throws IOException {
        Process child = new ProcessBuilder("cat").start();
        CHILDREN.add(child);
        return child.getInputStream().read();
    }

    @DistributedFunction
    static void delegates() throws InterruptedException {
        Thread worker = Thread.ofPlatform().start(() -> {
            while (!HELD_NODES.isEmpty()) {
                Thread.onSpinWait();
            }
        });
        Runnable end = DelegatingCall.delegate(TaskContext.current(), () -> Optional.of(worker));
        worker.join();
        end.run();
    }

    @DistributedFunction
    static void loads(boolean fails) throws InterruptedException {
        if (fails) {
            throw new IllegalStateException(new OutOfMemoryError("Java heap space"));
        }
        AT_ONCE.incrementAndGet();
        while (!HELD_NODES.isEmpty()) {
            Thread.sleep(50);
        }
    }

    @BeforeEach
    void reset() {
        network.features = Features.ALL;
        runs = new AtomicIntegerArray(CALLS);
        AT_ONCE.set(0);
        AT_ONCE_MAX.set(0);
    }

    @AfterEach
    void stop() {
        HELD_NODES.clear();
        CHILDREN.forEach(Process::destroy);
        nodes.forEach(Node::close);
    }

    private Node listening(Node node) {
        nodes.add(node);
        var _ = node.listen(Endpoint.parse("memory:" + node.id()));
        return node;
    }

    /// A node with one processor.
    private Node node(String name) {
        return listening(TestNodes.node(name, new FakeTransport(network), Map.of(NeedResources.PROCESSORS, 1L)));
    }

    private static void connect(Node caller, Node callee) throws InterruptedException {
        caller.peers().add(Endpoint.parse("memory:" + callee.id()));
        assertTrue(caller.peers().awaitConnected(ChannelFixture.WAIT));
    }

    private static Processors processors(Node node) {
        return node.parts().executions().processors();
    }

    private static NodeQueue queue(Node node) {
        return node.parts().executions().queue();
    }

    private static void occupy(Node node) {
        HELD_NODES.add(node.id().name());
        var _ = node.spawn(ComputingCallsTestCalls.first(new int[1]).on(Placement.onNode(node.id())));
        Await.until(() -> processors(node).computing() == 1
                && node.parts()
                        .base()
                        .functions()
                        .get(ComputingCallsTestCalls.FIRST.id())
                        .profile()
                        .computes());
    }

    /// Spawns ten calls with one array, as a loop does that reuses its buffer.
    private static List<JoinHandle<String>> batch(Node caller, Placement placement) {
        int[] buffer = new int[1];
        List<JoinHandle<String>> calls = new ArrayList<>();
        for (; buffer[0] < 10; buffer[0]++) {
            calls.add(caller.spawn(ComputingCallsTestCalls.first(buffer).on(placement)));
        }
        return calls;
    }

    private static void assertAllRanOn(String node, List<JoinHandle<String>> calls) throws InterruptedException {
        for (int i = 0; i < calls.size(); i++) {
            assertEquals(i + " on " + node, calls.get(i).join());
        }
    }

    @Test
    void aWorkerThatJoinsTakesTheWaitingCalls() throws InterruptedException {
        Node caller = node("caller");
        occupy(caller);
        List<JoinHandle<String>> calls = batch(caller, Placement.ANY);
        Await.until(() -> queue(caller).waiting() == calls.size());
        connect(caller, node("late"));
        assertAllRanOn("late", calls);
    }

    @Test
    void callsThatReturnToTheirCallerKeepTheirArguments() throws InterruptedException {
        Node caller = node("caller");
        Node other = node("other");
        occupy(caller);
        occupy(other);
        connect(caller, other);
        List<JoinHandle<String>> calls = batch(caller, Placement.ANY);
        HELD_NODES.remove("caller");
        assertAllRanOn("caller", calls);
    }

    @Test
    void theCallsOfAnOlderCallerWaitWithoutAReport() throws InterruptedException {
        network.features = Features.ALL & ~Features.PROCESSORS;
        Node caller = node("caller");
        Node other = node("other");
        occupy(other);
        connect(caller, other);
        List<JoinHandle<String>> calls = batch(caller, Placement.onNode(other.id()));
        Await.until(() -> other.tasks().stream()
                        .filter(each -> each.times().queued().toMillis() > 200
                                && each.caller().equals(caller.id()))
                        .count()
                == 10);
        assertFalse(caller.peers().spawned().anyMatch(SpawnedCall::isQueuedThere));
        HELD_NODES.clear();
        assertAllRanOn("other", calls);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it has no cat")
    @Tag("process")
    void callsThatReadFromChildProcessesWait() throws Exception {
        Node node = node("node");
        var calls = IntStream.range(0, 12)
                .mapToObj(_ -> node.spawn(ComputingCallsTestCalls.readsChild()))
                .toList();
        Await.until(() -> CHILDREN.size() == calls.size());
        Await.until(() -> node.parts().executions().all().stream().noneMatch(Sampling::isComputing));
    }

    @Test
    void aThreadThatWorksForACallCounts() {
        Node node = node("node");
        HELD_NODES.add("node");
        var _ = node.spawn(ComputingCallsTestCalls.delegates());
        Await.until(() -> processors(node).computing() == 1);
        var _ = node.spawn(ComputingCallsTestCalls.delegates());
        Await.until(() -> queue(node).waiting() == 1);
    }

    @Test
    void afterAFullHeapCallsWaitAndAllRunAtLast() throws InterruptedException {
        Node node = node("node");
        HELD_NODES.add("node");
        Call<Void> call = ComputingCallsTestCalls.loads(false);
        IntStream.range(0, 10).forEach(_ -> node.detach(call));
        Await.until(() -> AT_ONCE.get() == 10);
        assertInstanceOf(
                Outcome.Failed.class,
                node.spawn(ComputingCallsTestCalls.loads(true)).outcome());
        JoinHandle<Void> next = node.spawn(call);
        Await.until(() -> queue(node).read(CallQueue::waitingCalls).stream()
                .anyMatch(each -> new Waiting(
                                queue(node), node.parts().executions().processors())
                        .describe(each)
                        .contains("HYP-RUN-015")));
        HELD_NODES.clear();
        next.join();
    }

    @ParameterizedTest(name = "concurrency {0}, queue of {1}")
    @CsvSource({"10000, 10000", "3, 10000", "40, 5"})
    void cancelsAndCutsRunNoCallTwiceAndLeaveNothingBehind(int concurrency, int queueLength)
            throws InterruptedException {
        NodeOptions options = NodeOptions.DEFAULT.withConcurrency(concurrency).withQueueLength(queueLength);
        Node caller = listening(TestNodes.node("caller", new FakeTransport(network), options));
        connect(caller, listening(TestNodes.node("other", new FakeTransport(network), options)));
        Random random = new Random(concurrency);
        var calls = IntStream.range(0, CALLS)
                .mapToObj(i -> caller.spawn(ComputingCallsTestCalls.counts(i).priority(-i / 200)))
                .toList();
        for (int i = 0; i < CALLS; i++) {
            if (i % 4 == 0) {
                calls.get(random.nextInt(i, Math.min(i + 60, CALLS))).cancel();
            }
            if (i == CALLS / 2) {
                network.cut();
            }
            var _ = calls.get(i).outcome();
        }
        for (Node each : nodes) {
            Await.until(() ->
                    each.parts().executions().isIdle(null) && processors(each).computing() == 0);
            assertEquals(0, queue(each).load());
        }
        Await.until(() -> caller.parts().routing().destinations().all().stream().allMatch(each -> each.load() == 0));
        for (int i = 0; i < CALLS; i++) {
            if (calls.get(i).outcome() instanceof Outcome.Failed<?>(var _, Failure why)) {
                assertTrue(runs.get(i) <= (why.mayHaveRun() ? 1 : 0), why::toString);
                assertFalse(i < CALLS / 2 && why instanceof Failure.Lost, "lost before the cut");
            } else {
                assertEquals(1, runs.get(i));
            }
        }
        assertTrue(AT_ONCE_MAX.get() <= 2 * concurrency);
    }

    /// A call has no slot while it waits for a processor, and others may take them all for hours.
    @ParameterizedTest(name = "caller of today: {0}")
    @ValueSource(booleans = {true, false})
    void aCallWhoseSlotIsTakenWhileItWaitsForAProcessorStillRuns(boolean today) throws InterruptedException {
        network.features = today ? Features.ALL : Features.ALL & ~Features.PROCESSORS;
        Node caller =
                listening(TestNodes.node("caller", new FakeTransport(network), NodeOptions.DEFAULT.withConcurrency(1)));
        int count = Runtime.getRuntime().availableProcessors();
        Node other = listening(
                TestNodes.node("other", new FakeTransport(network), NodeOptions.DEFAULT.withConcurrency(count + 1)));
        String ofCaller = "fills the caller " + today;
        caller.detach(HeldFunctionsCalls.hold(ofCaller));
        occupy(other);
        IntStream.range(1, count).forEach(_ -> other.detach(ComputingCallsTestCalls.first(new int[1])));
        Await.until(() -> processors(other).computing() == count);
        connect(caller, other);
        JoinHandle<String> call = caller.spawn(ComputingCallsTestCalls.first(new int[1]));
        Await.until(() -> today
                ? caller.peers().spawned().anyMatch(SpawnedCall::isQueuedThere)
                : queue(other).waiting() == 1);

        IntStream.rangeClosed(0, count)
                .forEach(_ -> queue(other).slots().takeAgain()); // as parents do whose children have ended
        try {
            HELD_NODES.clear();
            Await.until(() -> queue(other).waitingFor(Obstacle.SLOT) == 1);

            HeldFunctions.gate(ofCaller).countDown();

            assertEquals("0 on caller", call.join());
        } finally {
            IntStream.rangeClosed(0, count).forEach(_ -> queue(other).giveSlotBack());
        }
        Await.until(() -> queue(other).load() == 0 && processors(other).computing() == 0);
    }

    @DistributedFunction(idempotent = true)
    static int decodes(int[] image, int fitsAt) {
        if (TaskContext.current().attempt() < fitsAt) {
            image[0] = -1;
            throw new OutOfMemoryError("Java heap space");
        }
        return image[0];
    }

    @Test
    void anIdempotentCallThatFindsTheHeapFullBesideOthersRunsAgain() throws InterruptedException {
        Node node = node("node");
        int[] image = {7};
        String alone = assertThrows(
                        CallFailedException.class, node.spawn(ComputingCallsTestCalls.decodes(image, 2))::join)
                .getMessage();
        assertTrue(alone.contains("declare its memory or maxPerNode"), alone);
        HELD_NODES.add("node");
        var _ = node.detach(ComputingCallsTestCalls.loads(false));
        Await.until(() -> AT_ONCE.get() == 1);

        JoinHandle<Integer> beside = node.spawn(ComputingCallsTestCalls.decodes(image, 2));
        image[0] = 8;

        assertEquals(7, beside.join());
        assertThrows(CallFailedException.class, node.spawn(ComputingCallsTestCalls.decodes(image, 3))::join);
    }
}
