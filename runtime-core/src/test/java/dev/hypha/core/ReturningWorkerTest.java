package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.JoinHandle;
import dev.hypha.NodeInfo;
import dev.hypha.Outcome;
import dev.hypha.Placement;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.testkit.internal.Await;
import dev.hypha.transport.Endpoint;
import dev.hypha.transport.Features;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A client whose only worker, with one slot, is away for a moment.
@Timeout(120)
class ReturningWorkerTest {
    private static final Endpoint ENDPOINT = Endpoint.parse("memory:worker");

    private final FakeTransport.Network network = new FakeTransport.Network();
    private final String name = UUID.randomUUID().toString();
    private final Node client = TestNodes.node(TestNodes.CLIENT, new FakeTransport(network), NodeOptions.DEFAULT);
    private Node worker;

    @BeforeEach
    void startWorker() throws InterruptedException {
        network.features = Features.ALL;
        worker = TestNodes.node("worker", new FakeTransport(network), NodeOptions.DEFAULT.withConcurrency(1));
        client.peers().add(worker.listen(ENDPOINT));
        assertTrue(client.peers().awaitConnected(ChannelFixture.WAIT));
    }

    @AfterEach
    void stop() {
        client.close();
        worker.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCallThatIsSentAgainReplacesItsWaitingCopy(boolean detached) {
        JoinHandle<Void> holder = worker.spawn(TestFunctionsCalls.sleep(600_000));
        HeldFunctions.gate(name).countDown();
        for (int i = 0; i < 20; i++) {
            Call<Void> call = HeldFunctionsCalls.hold(name);
            var _ = detached ? client.detach(call) : client.spawn(call);
        }
        Await.until(() ->
                client.peers().spawned().filter(SpawnedCall::isQueuedThere).count() == 20);
        CalleeSession halfOpen =
                worker.parts().executions().sessions().iterator().next();

        network.cutCallers();
        Await.until(halfOpen::isClosed);
        holder.cancel();

        Await.until(() -> NodeBridge.of(client).held().isEmpty()
                && NodeBridge.of(worker).held().isEmpty());
        assertEquals(20, HeldFunctions.RUNS.get(name).get());
    }

    @Test
    void callsWaitForAWorkerThatRestartsGracefully() throws InterruptedException {
        var _ = worker.drain(Duration.ZERO);
        Await.until(() -> client.nodes().stream().anyMatch(each -> each.state() == NodeInfo.State.DRAINING));
        JoinHandle<Integer> during = client.spawn(TestFunctionsCalls.add(1, 2));
        client.peers().remove(ENDPOINT); // as membership does with a node that has left
        worker.close();
        JoinHandle<Integer> after = client.spawn(TestFunctionsCalls.add(3, 4));
        // If this one waited too, the others would reach their placement timeout first.
        assertInstanceOf(
                Outcome.Failed.class,
                client.spawn(TestFunctionsCalls.add(5, 6).on(Placement.selecting("gpu")))
                        .outcome());

        startWorker();

        assertEquals(List.of(3, 7), List.of(during.join(), after.join()));
    }
}
