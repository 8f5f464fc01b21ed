package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.RetryPolicy;
import dev.hypha.core.internal.support.Quiet;
import dev.hypha.transport.FrameType;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// The time for which a call waits for a node begins again after the call has run.
class WaitsAnewTest extends ChannelProtocolFixture {
    private static final Duration PLACEMENT_TIMEOUT = Duration.ofSeconds(3);

    @Test
    void aCallThatHasWaitedBeforeItRanIsTriedAgainWhenItsNodeIsBack() throws InterruptedException {
        node.close();
        node = TestNodes.node(
                "node", new FakeTransport(network), NodeOptions.DEFAULT.withPlacementTimeout(PLACEMENT_TIMEOUT));
        owner = new TestOwner(node);
        node.peers().add(ENDPOINT);
        JoinHandle<String> handle = node.spawn(TestFunctionsCalls.goOn("mine")
                .on(Placement.onNode(new NodeId("peer")))
                .retrying(new RetryPolicy(2, Duration.ZERO, Duration.ZERO)));
        long spawned = System.nanoTime();
        peer.accept();
        var _ = peer.next(FrameType.SPAWN);
        assertTrue(Quiet.await(ChannelFixture.WAIT, () -> System.nanoTime() - spawned > PLACEMENT_TIMEOUT.toNanos()));
        network.cut();
        peer.send(FrameType.OUTCOME, 0, peer.next(FrameType.SPAWN).id(), out -> out.writeString("again"));
        assertEquals("again", handle.outcome(ChannelFixture.WAIT).orElseThrow().orThrow());
    }
}
