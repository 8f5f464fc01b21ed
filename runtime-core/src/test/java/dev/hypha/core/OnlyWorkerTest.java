package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.Outcome;
import dev.hypha.Placement;
import dev.hypha.RetryPolicy;
import dev.hypha.core.internal.support.Quiet;
import dev.hypha.transport.FrameType;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Calls that have not started when a client loses the connection to its only worker, and then connects again.
class OnlyWorkerTest extends ChannelProtocolFixture {
    @BeforeEach
    void connect() throws InterruptedException {
        node.close();
        node = TestNodes.node(TestNodes.CLIENT, new FakeTransport(network), OPTIONS);
        peer.accept();
    }

    @Test
    void aCallThatWasNotSentRunsThere() throws InterruptedException {
        var _ = network.hold();
        JoinHandle<String> handle = spawn();
        network.cut();
        assertRuns(handle);
    }

    @Test
    void aQueuedCallRunsThere() throws InterruptedException {
        SpawnedCall<String> call = spawn();
        queue(call);
        network.cut();
        assertRuns(call);
    }

    @Test
    void anEarlierWaitForNodesDoesNotCount() throws InterruptedException {
        SpawnedCall<String> call = spawn();
        queue(call);
        call.extras().search().restartWait();
        call.extras().search().startOrContinueWait(Duration.ofNanos(1), Duration.ZERO);
        network.cut();
        assertRuns(call);
    }

    @Test
    void aCallThatNamesTheNodeLearnsOfTheLoss() throws InterruptedException {
        var _ = network.hold();
        JoinHandle<String> handle = node.spawn(TestFunctionsCalls.whereAmI()
                .on(Placement.onNode(new NodeId("peer")))
                .retrying(RetryPolicy.upTo(1)));
        network.cut();
        Outcome<String> outcome = handle.outcome(ChannelFixture.WAIT).orElseThrow();
        assertInstanceOf(
                Failure.NotStarted.class,
                assertInstanceOf(Outcome.Failed.class, outcome).failure());
    }

    private SpawnedCall<String> spawn() {
        return (SpawnedCall<String>) node.spawn(TestFunctionsCalls.whereAmI().retrying(RetryPolicy.upTo(1)));
    }

    private void queue(SpawnedCall<?> call) throws InterruptedException {
        peer.send(FrameType.QUEUED, 0, peer.next(FrameType.SPAWN).id(), _ -> {});
        assertTrue(Quiet.await(ChannelFixture.WAIT, call::isQueuedThere));
    }

    private void assertRuns(JoinHandle<String> handle) throws InterruptedException {
        long id = peer.next(FrameType.SPAWN).id();
        peer.send(FrameType.OUTCOME, 0, id, out -> out.writeString("peer"));
        assertEquals("peer", handle.outcome(ChannelFixture.WAIT).orElseThrow().orThrow());
    }
}
