package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.ChannelAddress;
import dev.hypha.ChannelReceiver;
import dev.hypha.ChannelSender;
import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.Outcome;
import dev.hypha.RetryPolicy;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.core.RelayedNodes.Worker;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.testkit.Probe;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What becomes of calls while their connection waits for a socket.
@Timeout(240)
class ReconnectGraceTest {
    private final RelayedNodes nodes = new RelayedNodes();
    private final Node client = nodes.client;
    private final Probe probe = Probe.create();

    @DistributedFunction
    static String once(String probe, String mark) throws InterruptedException {
        Probe.named(probe).mark(mark);
        try {
            Probe.named(probe).awaitOpen();
        } catch (InterruptedException e) {
            Probe.named(probe).mark("interrupted");
            throw e;
        }
        return TaskContext.current().node().name();
    }

    @DistributedFunction(idempotent = true)
    static String repeatable(String probe, String mark) throws InterruptedException {
        return once(probe, mark);
    }

    @AfterEach
    void stop() throws IOException {
        probe.open();
        nodes.close();
    }

    private JoinHandle<String> spawnOnce(String mark) {
        return client.spawn(ReconnectGraceTestCalls.once(probe.name(), mark));
    }

    private JoinHandle<String> spawnRetried() {
        return client.spawn(
                ReconnectGraceTestCalls.repeatable(probe.name(), "retried").retrying(RetryPolicy.upTo(3)));
    }

    private JoinHandle<String> spawnQueued() {
        JoinHandle<String> queued = spawnOnce("queued");
        Await.until("it waits", ((SpawnedCall<?>) queued)::isQueuedThere);
        return queued;
    }

    private static Failure failure(JoinHandle<?> handle) throws InterruptedException {
        return assertInstanceOf(Outcome.Failed.class, handle.outcome()).failure();
    }

    @Test
    void withoutAnotherWorkerAllCallsWaitAndRunOnce() throws Exception {
        Worker only = nodes.add("a", 2);
        List<JoinHandle<String>> calls = new ArrayList<>(List.of(spawnOnce("running"), spawnRetried()));
        probe.await("both start", () -> probe.marks().size() == 2);
        calls.add(spawnQueued());
        nodes.isolate(only);
        calls.add(spawnOnce("new"));
        calls.addAll(client.spawnEverywhere(ReconnectGraceTestCalls.once(probe.name(), "everywhere")));
        probe.open();
        Await.until(
                "many times the placement timeout",
                () -> nodes.link(only).interruption().hasLasted(Duration.ofMillis(300)));
        nodes.heal(only);
        for (JoinHandle<String> each : calls) {
            assertEquals("a", each.join());
        }
        assertEquals(
                List.of("everywhere", "new", "queued", "retried", "running"),
                probe.marks().stream().sorted().toList());
    }

    @Test
    void onlyCallsThatLoseNothingMoveToAnotherWorker() throws Exception {
        Worker away = nodes.add("a", 2);
        JoinHandle<String> running = spawnOnce("running");
        JoinHandle<String> retried = spawnRetried();
        probe.await("both start", () -> probe.marks().size() == 2);
        JoinHandle<String> queued = spawnQueued();
        away.relay().cut(true);
        Await.until("the break", nodes.link(away).interruption()::isInterrupted);
        JoinHandle<String> unwritten = spawnOnce("unwritten");
        nodes.isolate(away);
        nodes.add("b", 10);
        probe.open();
        assertEquals(List.of("b", "b", "b"), List.of(retried.join(), queued.join(), unwritten.join()));
        assertFalse(running.isDone());
        nodes.heal(away);
        assertEquals("a", running.join());
        Await.until(
                "the old copies have ended",
                () -> NodeBridge.of(away.node()).held().isEmpty());
        assertEquals(
                List.of("queued", "retried", "retried", "running", "unwritten"),
                probe.marks().stream().sorted().toList());
    }

    @Test
    void cancelsAreAnsweredDuringABreakAndTakeEffectAfterIt() throws Exception {
        Worker only = nodes.add("a", 1);
        JoinHandle<String> running = spawnOnce("running");
        probe.await("running", 1);
        JoinHandle<String> queued = spawnQueued();
        only.relay().cut(true);
        queued.cancel();
        running.cancel();
        assertInstanceOf(Failure.Lost.class, failure(running));
        assertEquals(new Failure.Cancelled(false, false), failure(queued));
        nodes.heal(only);
        Await.until("both have ended", () -> NodeBridge.of(only.node()).held().isEmpty());
        assertEquals(List.of("running", "interrupted"), probe.marks());
    }

    @Test
    void aCallWhoseDeadlinePassesInABreakDoesNotStartAfterIt() throws Exception {
        Worker only = nodes.add("a", 1);
        only.relay().silence();
        JoinHandle<Void> late =
                client.spawn(ReconnectGraceTestCalls.marks(probe.name()).within(Duration.ofMillis(200)));
        Await.until("it is written", () -> late.isDone() || !((SpawnedCall<?>) late).waitsToStart());
        only.relay().cut(true);
        assertInstanceOf(Failure.TimedOut.class, failure(late));
        Await.until("the caller gives it up", ((SpawnedCall<?>) late)::isSettled);
        nodes.heal(only);
        assertEquals(3, client.spawn(TestFunctionsCalls.add(1, 2)).join());
        assertEquals(List.of(), probe.marks());
    }

    @Test
    void aDeadlineEndsTheWaitOfASpawnForRoom() throws Exception {
        Worker only = nodes.add("a", 1);
        only.relay().cut(true);
        Await.until("the break", nodes.link(only).interruption()::isInterrupted);
        assertInstanceOf(
                Failure.TimedOut.class,
                failure(client.spawn(TestFunctionsCalls.echo(new byte[70 << 20]).within(Duration.ofSeconds(1)))));
    }

    @Test
    void librariesDoNotTakeAnAbsentNodeForConnected() throws Exception {
        Worker only = nodes.add("a", 1);
        nodes.isolate(only);
        NodeBridge bridge = NodeBridge.of(client);
        Await.until("it is left out", () -> bridge.peers().isEmpty());
        assertEquals(Set.of(only.node().id()), bridge.peersWithAbsent().keySet());
        nodes.heal(only);
        Await.until("it is back", () -> bridge.peers().size() == 1);
    }

    /// Runs before the CANCEL behind it is read.
    @DistributedFunction(nonBlocking = true)
    static void marks(String probe) {
        Probe.named(probe).mark("ran");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void proofOfDeathEndsTheWait(boolean byPort) throws Exception {
        Worker only = nodes.add("a", 1);
        JoinHandle<String> running = spawnOnce("running");
        probe.await("running", 1);
        if (byPort) {
            only.relay().close();
        } else {
            only.relay().cut(true);
            client.peers().gone(only.node().id(), "its host says so");
        }
        assertInstanceOf(Failure.Lost.class, failure(running));
    }

    @Test
    @Tag("large")
    void hundredMegabytesArriveWholeThroughTenResets() throws Exception {
        Worker only = nodes.add("a", 1);
        only.relay().breakAfter(() -> 9_000_001);
        only.relay().cut(false);
        byte[] bytes = new byte[100_000_000];
        new SplittableRandom(1).nextBytes(bytes);
        assertArrayEquals(bytes, client.spawn(TestFunctionsCalls.echo(bytes)).join());
        assertTrue(nodes.resumptions(only) > 20);

        JoinHandle<Long> received = client.spawn(ReconnectGraceTestCalls.checksum("bytes"));
        try (ChannelSender sender = client.parts()
                .executions()
                .host()
                .channels()
                .send(new ChannelAddress(only.node().id(), "bytes"), new TestOwner(client))) {
            sender.write(ByteBuffer.wrap(bytes));
        }
        CRC32C sent = new CRC32C();
        sent.update(bytes);
        assertEquals(sent.getValue(), received.join());
        assertTrue(nodes.resumptions(only) > 30);
    }

    @DistributedFunction
    static long checksum(String channel) throws InterruptedException {
        CRC32C sum = new CRC32C();
        try (ChannelReceiver receiver = TaskContext.current().receive(channel)) {
            for (ByteBuffer part = ByteBuffer.allocate(1 << 16); receiver.read(part.clear()) >= 0; ) {
                sum.update(part.flip());
            }
        }
        return sum.getValue();
    }
}
