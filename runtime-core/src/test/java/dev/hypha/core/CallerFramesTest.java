package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.JoinHandle;
import dev.hypha.Placement;
import dev.hypha.transport.FrameType;
import org.junit.jupiter.api.Test;

/// What a caller sends for the reports of its callee.
class CallerFramesTest extends ChannelProtocolFixture {
    private static final int AWAITS = 1;

    @Test
    void onlyAStartThatAwaitsConsentIsAnswered() throws InterruptedException {
        peer.accept();
        JoinHandle<Integer> handle = node.spawn(
                TestFunctionsCalls.add(1, 2).on(Placement.onNode(peer.hello().node())));
        long id = peer.next(FrameType.SPAWN).id();
        peer.send(FrameType.STARTED, 0, id, _ -> {});
        peer.send(FrameType.OUTCOME, 0, id, out -> out.writeInt(3));
        assertEquals(3, handle.join());
        peer.send(FrameType.STARTED, AWAITS, id, _ -> {});
        assertEquals(id, peer.next(FrameType.CANCEL).id());
    }
}
