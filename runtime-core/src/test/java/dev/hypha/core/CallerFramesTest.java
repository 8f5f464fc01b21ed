package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.JoinHandle;
import dev.hypha.Placement;
import dev.hypha.RetryPolicy;
import dev.hypha.Taint;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.transport.FrameType;
import java.util.List;
import org.junit.jupiter.api.Test;

/// What a caller sends for the reports of its callee.
class CallerFramesTest extends ChannelProtocolFixture {
    private static final int AWAITS = 1;
    private static final int NOT_STARTED = 3;

    @DistributedFunction(idempotent = true)
    static int throwsHere() {
        throw new IllegalStateException("not here");
    }

    @Test
    void aNodeThatHasRefusedAnAttemptIsAskedForTheNext() throws InterruptedException {
        peer.accept();
        node.taints(List.of(Taint.preferNoSchedule("busy")));
        JoinHandle<Integer> handle =
                node.spawn(CallerFramesTestCalls.throwsHere().retrying(RetryPolicy.upTo(2)));

        peer.send(FrameType.OUTCOME, NOT_STARTED, peer.next(FrameType.SPAWN).id(), out -> out.writeString("not now"));
        peer.send(FrameType.OUTCOME, 0, peer.next(FrameType.SPAWN).id(), out -> out.writeInt(3));

        assertEquals(3, handle.join());
    }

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
