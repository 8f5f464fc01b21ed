package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.Outcome;
import dev.hypha.Placement;
import dev.hypha.TaskContext;
import dev.hypha.codec.CatalogueSet;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.security.Authorizer;
import dev.hypha.spi.ExecutionListener;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.OutcomeKind;
import dev.hypha.spi.RuntimeEvent;
import dev.hypha.spi.RuntimeListener;
import dev.hypha.spi.TraceContext;
import dev.hypha.testkit.Probe;
import dev.hypha.testkit.internal.Await;
import dev.hypha.transport.Endpoint;
import dev.hypha.transport.Features;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Rare turns in the life of a call between two nodes, and what programs, listeners and logs see of them.
@Timeout(60)
class TwoNodesTest {
    private static final CatalogueSet CATALOGUES = CatalogueSet.find(TwoNodesTest.class.getClassLoader());

    private final FakeTransport.Network network = new FakeTransport.Network();
    private final LogLines log = new LogLines();
    private final Probe probe = Probe.create();
    private final Recorder seen = new Recorder();
    private final List<Node> nodes = new ArrayList<>();
    private final Node caller = start("one-of-two", true);
    private final Node callee = start("two-of-two", true);

    private static final class Recorder implements RuntimeListener, ExecutionListener {
        final List<RuntimeEvent> events = new CopyOnWriteArrayList<>();
        final List<Failure> failures = new CopyOnWriteArrayList<>();
        final List<WeakReference<TaskContext>> tasks = new CopyOnWriteArrayList<>();

        @Override
        public void occurred(RuntimeEvent event) {
            events.add(event);
        }

        @Override
        public ExecutionListener callArrived(
                FunctionDescriptor<?, ?> function, TaskContext context, Optional<TraceContext> from) {
            tasks.add(new WeakReference<>(context));
            return this;
        }

        @Override
        public void ended(OutcomeKind kind, Optional<Failure> failure, long runNanos) {
            failure.ifPresent(failures::add);
        }
    }

    private Node start(String name, boolean runsCalls) {
        Node node = Node.start(new NodeSpec(
                new NodeSpec.NodeIdentity("test", new NodeId(name), runsCalls, Map.of(), List.of(), Map.of("db", 1L)),
                CATALOGUES,
                TestNodes.newCodec(),
                Map.of(),
                new FakeTransport(network),
                Authorizer.ALLOW_ALL,
                LabelProof.NONE,
                new Observation(List.of(seen), Optional::empty),
                NodeOptions.DEFAULT.withConcurrency(1)));
        nodes.add(node);
        return node;
    }

    private void connect(Node from) throws InterruptedException {
        from.peers().add(callee.listen(new Endpoint.Memory("callee")));
        assertTrue(from.peers().awaitConnected(ChannelFixture.WAIT));
    }

    private static Placement on(Node node) {
        return Placement.onNode(node.id());
    }

    private static Failure failure(JoinHandle<?> handle) throws InterruptedException {
        return assertInstanceOf(Outcome.Failed.class, handle.outcome()).failure();
    }

    private void occupy(Node node) throws InterruptedException {
        var _ = node.spawn(TwoNodesFunctionsCalls.blocks(probe.name()).on(on(node).requiring("db", 1)));
        probe.await("started", 1);
    }

    private void cutForGood() {
        network.listeners.clear();
        network.cut();
    }

    private void awaitLog(String text) {
        Await.until(text, () -> !log.with(text).isEmpty());
    }

    @AfterEach
    void stop() {
        probe.open();
        nodes.forEach(Node::kill);
        log.close();
    }

    @Test
    void listenersServicesAndTheLogLearnOfALostConnection() throws InterruptedException {
        network.features = Features.MESSAGES;
        connect(caller);
        Await.until(() -> caller.services().peers().containsKey(callee.id()));
        cutForGood();
        Await.until(() -> seen.events.contains(new RuntimeEvent.ConnectionClosed(caller.id(), callee.id(), true)));
        Await.until(() -> seen.events.contains(new RuntimeEvent.ConnectionClosed(callee.id(), caller.id(), false)));
        Await.until(
                () -> nodes.stream().allMatch(each -> each.services().peers().isEmpty()));
        awaitLog("WARNING node one-of-two lost its connection to two-of-two");
    }

    @Test
    void theListenersOfTheCalleeLearnOfAFailure() throws InterruptedException {
        connect(caller);
        Failure failure =
                failure(caller.spawn(TestFunctionsCalls.fail("no stock").on(on(callee))));
        assertEquals(
                List.of(failure.code()),
                seen.failures.stream().map(Failure::code).toList());
    }

    @Test
    void aCallResumesFromTheStateThatItIsGiven() throws InterruptedException {
        connect(caller);
        assertEquals(
                "from page 7, attempt 1",
                caller.spawn(TestFunctionsCalls.goOn("page 8")
                                .resuming("page 7")
                                .on(on(callee)))
                        .join());
    }

    @Test
    void aCallThatIsTooLargeToSendFailsAndHoldsNothing() throws InterruptedException {
        network.messageBytesMax = 1_000;
        connect(caller);
        Failure failure =
                failure(caller.spawn(TestFunctionsCalls.fail("x".repeat(2_000)).on(on(callee))));
        assertEquals("HYP-WIRE-004", failure.code());
        assertFalse(failure.mayHaveRun());
        Await.until(() -> NodeBridge.of(caller).held().isEmpty());
    }

    @Test
    void aCallThatLeavesTheQueueOfItsCallerKeepsTheArgumentsOfItsSpawn() throws InterruptedException {
        occupy(caller);
        byte[] argument = {1};
        JoinHandle<byte[]> queued = caller.spawn(TestFunctionsCalls.echo(argument));
        argument[0] = 2;
        connect(caller);
        assertArrayEquals(new byte[] {1}, queued.join());
    }

    @Test
    void aQueuedDetachedCallRunsOnceItsCallerIsDeclaredDead() throws InterruptedException {
        network.features = Features.ORPHANS;
        Node client = start("client-of-two", false);
        connect(client);
        occupy(callee);
        client.detach(TwoNodesFunctionsCalls.blocks(probe.name()));
        Await.until(() -> seen.tasks.size() == 2);
        cutForGood();
        Await.until(() -> seen.events.contains(new RuntimeEvent.ConnectionClosed(callee.id(), client.id(), false)));
        callee.peers().dead(client.id(), "it did not answer in time");
        probe.open();
        probe.await("started", 2);
    }

    @Test
    void aDistantDeadlineDoesNotKeepAnEndedCallInMemory() throws InterruptedException {
        connect(caller);
        for (int i = 0; i < 2; i++) { // a node may still refer to its latest call
            assertEquals(
                    3,
                    caller.spawn(TestFunctionsCalls.add(1, 2)
                                    .within(Duration.ofDays(1))
                                    .on(on(callee)))
                            .join());
        }
        Await.until(() -> {
            System.gc();
            return seen.tasks.getFirst().refersTo(null);
        });
    }

    @Test
    void aSlowNonBlockingFunctionIsTakenOffTheEventLoop() throws InterruptedException {
        connect(caller);
        Await.until(() -> {
            caller.spawn(TwoNodesFunctionsCalls.holdsItsEventLoop().on(on(callee)))
                    .join();
            return !log.with("holdsItsEventLoop is declared nonBlocking but took")
                    .isEmpty();
        });
    }

    @Test
    void aHolderOfAResourceWhoseChildWaitsForOneElsewhereIsReported() throws InterruptedException {
        connect(caller);
        occupy(callee);
        Placement database = on(caller).requiring("db", 1);
        var _ = caller.spawn(
                TwoNodesFunctionsCalls.waitsForDatabaseOf(callee.id().name(), probe.name())
                        .on(database));
        probe.await("started", 2);
        var _ = caller.spawn(TestFunctionsCalls.add(1, 2).on(database));
        awaitLog("HYP-PLACE-004 node one-of-two");
    }
}
