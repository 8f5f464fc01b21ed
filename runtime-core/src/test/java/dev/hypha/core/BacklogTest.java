package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.Outcome;
import dev.hypha.Placement;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.security.PlaintextSecurity;
import dev.hypha.testkit.internal.Await;
import dev.hypha.transport.Endpoint;
import dev.hypha.transport.Transport;
import dev.hypha.transport.TransportOptions;
import dev.hypha.transport.Transports;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Calls behind others that wait for the one `gpu` of a worker, with more arguments than the connection has credit.
@Timeout(120)
class BacklogTest {
    private static final int BYTES = 10_000;
    private static final int WINDOW_CALLS = 32;
    private static final int QUEUED_CALLS = 200;
    private static final AtomicLong STARTS = new AtomicLong();
    private static final Placement GPU = Placement.ANY.requiring("gpu", 1);

    private final Node worker = TestNodes.node("worker", transport(), Map.of("gpu", 1L));
    private final Node client = TestNodes.node(TestNodes.CLIENT, transport(), NodeOptions.DEFAULT);
    private final List<JoinHandle<Long>> backlog = new CopyOnWriteArrayList<>();
    private final JoinHandle<Void> holder =
            worker.spawn(TestFunctionsCalls.sleep(600_000).on(GPU));

    /// Returns the number of its start.
    @DistributedFunction
    static long render(byte[] scene) {
        return STARTS.incrementAndGet();
    }

    private static Transport transport() {
        return Transports.open(
                TransportOptions.builder()
                        .windowBytes(WINDOW_CALLS * BYTES)
                        .queuedBytesMax(QUEUED_CALLS * BYTES)
                        .build(),
                PlaintextSecurity.loopbackOnly());
    }

    @BeforeEach
    void fill() throws InterruptedException {
        client.peers().add(worker.listen(Endpoint.parse("tcp://127.0.0.1:0")));
        assertTrue(client.peers().awaitConnected(ChannelFixture.WAIT));
        spawn(3 * WINDOW_CALLS);
    }

    private void spawn(int count) {
        for (int i = 0; i < count; i++) {
            backlog.add(client.spawn(BacklogTestCalls.render(new byte[BYTES]).on(GPU)));
        }
    }

    @AfterEach
    void allRunAndNothingStays() throws InterruptedException {
        try (worker;
                client) {
            holder.cancel();
            long last = 0;
            for (JoinHandle<Long> each : backlog) {
                assertTrue(each.join() > last, "they start in their order");
                last = each.join();
            }
            Await.until(() -> NodeBridge.of(worker).held().isEmpty()
                    && NodeBridge.of(client).held().isEmpty());
        }
    }

    @Test
    void callsThatCanStartPassThem() throws InterruptedException {
        for (int i = 0; i < 3 * WINDOW_CALLS; i++) {
            assertEquals(
                    BYTES,
                    client.spawn(TestFunctionsCalls.echo(new byte[BYTES])).join().length);
        }
        assertEquals(WINDOW_CALLS, worker.parts().executions().queue().waiting());
    }

    @Test
    void aNewWorkerGetsTheCallsBehindThoseThatCannotMove() throws InterruptedException {
        backlog.forEach(JoinHandle::cancel);
        backlog.clear();
        Call<Long> call = BacklogTestCalls.render(new byte[BYTES]).on(GPU);
        for (int i = 0; i < 2 * WINDOW_CALLS; i++) {
            backlog.add(client.spawn(call.idempotencyKey("stays " + i)));
        }
        JoinHandle<Long> behind = client.spawn(call);
        try (Node late = TestNodes.node("late", transport(), Map.of("gpu", 1L))) {
            client.peers().add(late.listen(Endpoint.parse("tcp://127.0.0.1:0")));
            behind.join();
        }
    }

    @Test
    void aCancelledCallThatIsNotWrittenEndsAtOnce() throws InterruptedException {
        JoinHandle<Long> last = backlog.removeLast();
        last.cancel();

        assertEquals(
                Optional.of(new Outcome.Failed<>(last.call(), new Failure.Cancelled(false, false))),
                last.outcome(Duration.ZERO));
    }

    @Test
    void aLoopThatSpawnsMoreOfThemWaits() throws InterruptedException {
        client.spawn(TestFunctionsCalls.add(1, 2)).join();
        Thread loop = Thread.startVirtualThread(() -> spawn(5 * QUEUED_CALLS));
        Await.until(() -> Arrays.toString(loop.getStackTrace()).contains("Object.wait"));

        assertEquals(3, client.spawn(TestFunctionsCalls.add(1, 2)).join());
        assertTrue(backlog.size() < 3 * QUEUED_CALLS, () -> backlog.size() + " calls");
        holder.cancel();
        loop.join();
    }

    @Test
    void largeCallsOfManyKindsGetLimitedCredit() throws InterruptedException {
        List<JoinHandle<Long>> large = new CopyOnWriteArrayList<>();
        Thread loop = Thread.startVirtualThread(() -> IntStream.rangeClosed(1, 8)
                .forEach(priority -> large.add(client.spawn(
                        BacklogTestCalls.render(new byte[6 << 20]).on(GPU).priority(priority)))));
        Await.until(() -> worker.parts().executions().all().stream()
                .anyMatch(each -> each.priority() == 4 && each.ageMillis() > 600));

        assertEquals(WINDOW_CALLS + 4, worker.parts().executions().queue().waiting());
        holder.cancel();
        loop.join();
        for (JoinHandle<Long> each : large) {
            each.join();
        }
    }
}
