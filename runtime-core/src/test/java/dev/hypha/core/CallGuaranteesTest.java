package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.Cancellation;
import dev.hypha.JoinHandle;
import dev.hypha.Placement;
import dev.hypha.RetryPolicy;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.security.PlaintextSecurity;
import dev.hypha.testkit.internal.Await;
import dev.hypha.transport.Endpoint;
import dev.hypha.transport.TransportOptions;
import dev.hypha.transport.Transports;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Keys, arguments and closing keep their guarantees on the rarer paths of a call.
@Timeout(120)
class CallGuaranteesTest {
    private static final AtomicInteger RUNS = new AtomicInteger();
    private static volatile CountDownLatch gate = new CountDownLatch(0);
    private static volatile CompletableFuture<Cancellation.Reason> reason = new CompletableFuture<>();

    private final List<Node> nodes = new ArrayList<>();
    private final List<Endpoint> workers = new ArrayList<>();

    @DistributedFunction
    static int store(byte[] document) {
        return RUNS.incrementAndGet();
    }

    @DistributedFunction(nonBlocking = true)
    static int countInline() {
        return RUNS.incrementAndGet();
    }

    @DistributedFunction
    static void hold() throws InterruptedException {
        RUNS.incrementAndGet();
        try {
            gate.await();
        } finally {
            TaskContext.current().cancellation().reason().ifPresent(reason::complete);
        }
    }

    @DistributedFunction(idempotent = true)
    static int first(int[] batch, int attempt) throws InterruptedException {
        gate.await();
        if (TaskContext.current().attempt() < attempt) {
            batch[0] = -1;
            throw new IllegalStateException("the database is busy");
        }
        return batch[0];
    }

    @BeforeEach
    void reset() {
        RUNS.set(0);
        gate = new CountDownLatch(1);
        reason = new CompletableFuture<>();
    }

    @AfterEach
    void stop() {
        gate.countDown();
        nodes.reversed().forEach(Node::close);
    }

    private Node node(String name, NodeOptions options) {
        nodes.add(TestNodes.node(
                name, Transports.open(TransportOptions.DEFAULTS, PlaintextSecurity.loopbackOnly()), options));
        return nodes.getLast();
    }

    private Node worker(String name, NodeOptions options) {
        Node worker = node(name, options);
        workers.add(worker.listen(Endpoint.parse("tcp://127.0.0.1:0")));
        return worker;
    }

    private Node client() throws InterruptedException {
        Node client = node(TestNodes.CLIENT, NodeOptions.DEFAULT);
        workers.forEach(client.peers()::add);
        assertTrue(client.peers().awaitConnected(ChannelFixture.WAIT));
        return client;
    }

    private static <R> List<R> joinAll(List<JoinHandle<R>> handles) throws InterruptedException {
        List<R> results = new ArrayList<>();
        for (JoinHandle<R> each : handles) {
            results.add(each.join());
        }
        return results;
    }

    @Test
    void repetitionsOfAKeyReturnTheirCredit() throws InterruptedException {
        worker("a", NodeOptions.DEFAULT);
        Node client = client();

        for (int i = 0; i < 40; i++) {
            assertEquals(
                    1,
                    client.spawn(CallGuaranteesTestCalls.store(new byte[1 << 20])
                                    .idempotencyKey("k"))
                            .join());
        }
    }

    @Test
    void aNonBlockingFunctionRunsOnceForAKey() throws InterruptedException {
        worker("a", NodeOptions.DEFAULT);
        Node client = client();

        for (int i = 0; i < 5; i++) {
            assertEquals(
                    1,
                    client.spawn(CallGuaranteesTestCalls.countInline().idempotencyKey("k"))
                            .join());
        }
    }

    @Test
    void aKeyWaitsForItsFullNode() throws InterruptedException {
        Node full = worker("a", NodeOptions.DEFAULT.withConcurrency(1).withQueueLength(2));
        worker("b", NodeOptions.DEFAULT);
        Node client = client();
        IntStream.range(0, 3).forEach(_ -> full.detach(CallGuaranteesTestCalls.hold()));
        List<Call<Integer>> calls = IntStream.range(0, 20)
                .mapToObj(i -> CallGuaranteesTestCalls.store(new byte[0]).idempotencyKey("k" + i))
                .toList();

        List<JoinHandle<Integer>> first = calls.stream().map(client::spawn).toList();
        Await.until(() -> first.stream()
                .allMatch(each ->
                        each.isDone() || ((SpawnedCall<?>) each).known().waits().capacityWaits() > 0));
        gate.countDown();

        assertEquals(joinAll(first), joinAll(calls.stream().map(client::spawn).toList()));
    }

    private static List<JoinHandle<Integer>> spawnWithOneArray(Node caller, int attempts) {
        int[] batch = new int[1];
        List<JoinHandle<Integer>> handles = new ArrayList<>();
        for (batch[0] = 1; batch[0] <= 4; batch[0]++) {
            handles.add(
                    caller.spawn(CallGuaranteesTestCalls.first(batch, attempts).retrying(RetryPolicy.upTo(attempts))));
        }
        gate.countDown();
        return handles;
    }

    @Test
    void eachLocalAttemptGetsTheArgumentsOfTheSpawn() throws InterruptedException {
        assertEquals(List.of(1, 2, 3, 4), joinAll(spawnWithOneArray(node("a", NodeOptions.DEFAULT), 3)));
    }

    @Test
    void aCallThatWaitsForANodeKeepsTheArgumentsOfTheSpawn(@TempDir Path folder) throws InterruptedException {
        Endpoint later = Endpoint.parse("unix:" + folder.resolve("a"));
        Node client = node(TestNodes.CLIENT, NodeOptions.DEFAULT.withPlacementTimeout(Duration.ofMinutes(1)));
        client.peers().add(later);
        List<JoinHandle<Integer>> handles = spawnWithOneArray(client, 1);

        node("a", NodeOptions.DEFAULT).listen(later);

        assertEquals(List.of(1, 2, 3, 4), joinAll(handles));
    }

    @Test
    void closingWaitsForCallsThatAreNotWrittenYet() throws InterruptedException {
        worker("a", NodeOptions.DEFAULT);
        for (int round = 0; round < 20; round++) {
            List<JoinHandle<Void>> last;
            try (Node client = client()) {
                joinAll(Stream.generate(() -> client.spawn(TestFunctionsCalls.add(1, 2)))
                        .limit(100)
                        .toList());
                last = Stream.generate(() -> client.spawn(TestFunctionsCalls.sleep(10)))
                        .limit(5)
                        .toList();
            }
            assertEquals(5, joinAll(last).size());
        }
    }

    @Test
    void aLocalCallLearnsThatItsDeadlineHasPassed() throws Exception {
        var call = (SpawnedCall<?>) node("a", NodeOptions.DEFAULT)
                .spawn(CallGuaranteesTestCalls.hold().within(Duration.ofDays(1)));
        Await.until(() -> RUNS.get() == 1);

        call.expire();

        assertEquals(Cancellation.Reason.DEADLINE, reason.get());
    }

    @Test
    void aChildGetsTheSlotOfItsParentOnANodeWithoutAQueue() throws InterruptedException {
        Node node = node("a", NodeOptions.DEFAULT.withConcurrency(1).withQueueLength(0));

        assertEquals(
                List.of(),
                node.spawn(TestFunctionsCalls.callersVia(List.of("a"))).join());
    }

    /// Each side has lost only the other, so its connection to the third node looks like proof.
    @Test
    void aWaitingDetachedCallGoesToOneSideIfBothDeclareEachOtherDead() throws InterruptedException {
        Node callee = worker("a", NodeOptions.DEFAULT);
        worker("b", NodeOptions.DEFAULT);
        callee.peers().add(workers.getLast());
        assertTrue(callee.peers().awaitConnected(ChannelFixture.WAIT));
        Node caller = client();

        assertTrue(callee.parts()
                .routing()
                .witnesses()
                .allowAdopting(caller.parts().base().hello()));
        assertFalse(caller.parts()
                .routing()
                .witnesses()
                .allowPlacingAgain(caller.parts().routing().destinations().linkTo(callee.id()), false, true));
    }

    @Test
    void aWorkerThatTheCalleeDidNotKnowCannotGiveItsCallsToTheCaller() throws InterruptedException {
        Node callee = worker("a", NodeOptions.DEFAULT);
        Node stranger = worker("b", NodeOptions.DEFAULT);
        Node caller = client();
        Witnesses witnesses = caller.parts().routing().witnesses();
        CallerLink broken = caller.parts().routing().destinations().linkTo(callee.id());
        assertTrue(callee.parts()
                .routing()
                .witnesses()
                .allowAdopting(caller.parts().base().hello()));
        assertFalse(witnesses.allowPlacingAgain(broken, false, false));
        assertTrue(witnesses.allowPlacingAgain(broken, false, true), "the successor of a process that has ended");

        callee.peers().add(workers.getLast());
        var _ = callee.spawn(TestFunctionsCalls.whereAmI().on(Placement.onNode(stranger.id())))
                .join();
        assertFalse(witnesses.allowPlacingAgain(broken, false, false), "after the two have met");
    }
}
