package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Explanation;
import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.Outcome;
import dev.hypha.Placement;
import dev.hypha.core.internal.support.Quiet;
import dev.hypha.transport.FrameType;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Callers learn from refusals which functions a callee lacks, if it does not report its functions.
class LearnedLacksTest extends ChannelProtocolFixture {
    private static final int INCOMPATIBLE = 9;

    private void refuse(long id) {
        peer.send(FrameType.OUTCOME, INCOMPATIBLE, id, out -> {
            out.writeString("HYP-CALL-008");
            out.writeString("node peer has no function 7");
            out.writeByte((byte) 0);
        });
    }

    @Test
    void aRefusedCallGoesOnToTheNextNodeAndLaterOnesThereAtOnce() throws InterruptedException {
        peer.accept();
        List<JoinHandle<String>> handles = new ArrayList<>();
        while (peer.frames.isEmpty()) {
            handles.add(node.spawn(TestFunctionsCalls.whereAmI()));
            Thread.onSpinWait();
        }
        for (Frame frame = peer.frames.poll(); frame != null; frame = peer.frames.poll()) {
            refuse(frame.id());
        }
        for (JoinHandle<String> each : handles) {
            assertTrue(
                    Quiet.await(ChannelFixture.WAIT, () -> {
                        for (Frame frame = peer.frames.poll(); frame != null; frame = peer.frames.poll()) {
                            refuse(frame.id());
                        }
                        return each.isDone();
                    }),
                    each::toString);
            assertEquals("node", each.join());
        }
        for (int i = 0; i < 20; i++) {
            assertEquals("node", node.spawn(TestFunctionsCalls.whereAmI()).join());
        }
        assertTrue(peer.frames.isEmpty());
        Explanation.Verdict verdict =
                node.explain(TestFunctionsCalls.whereAmI()).verdicts().getLast();
        assertEquals(new NodeId("peer"), verdict.node());
        assertFalse(verdict.admitted());
    }

    @Test
    void whereNoOtherNodeMayRunItTheFailureNamesTheFunction() throws InterruptedException {
        peer.accept();
        JoinHandle<String> handle = node.spawn(TestFunctionsCalls.whereAmI().on(Placement.onNode(new NodeId("peer"))));
        refuse(peer.next(FrameType.SPAWN).id());
        Failure failure = assertInstanceOfFailed(handle);
        assertEquals("HYP-CALL-008", failure.code());
        assertTrue(failure.message().contains("TestFunctions.whereAmI"), failure::message);
        assertTrue(failure.message().contains("'provides dev.hypha.spi.Catalogue with "), failure::message);
    }

    @Test
    void aNodeThatIsStartedAgainMayHaveWhatItHasLacked() throws InterruptedException {
        Placement there = Placement.onNode(new NodeId("peer"));
        peer.accept();
        JoinHandle<String> refused = node.spawn(TestFunctionsCalls.whereAmI().on(there));
        refuse(peer.next(FrameType.SPAWN).id());
        assertEquals("HYP-CALL-008", assertInstanceOfFailed(refused).code());
        network.listeners.remove(ENDPOINT);
        network.cut();
        assertTrue(
                Quiet.await(ChannelFixture.WAIT, () -> node.peers().connected().isEmpty()));
        JoinHandle<String> waiting = node.spawn(TestFunctionsCalls.whereAmI().on(there));
        peer.accept();
        peer.send(FrameType.OUTCOME, 0, peer.next(FrameType.SPAWN).id(), out -> out.writeString("there"));
        assertEquals("there", waiting.outcome(ChannelFixture.WAIT).orElseThrow().orThrow());
    }

    private static Failure assertInstanceOfFailed(JoinHandle<?> handle) throws InterruptedException {
        return handle.outcome(ChannelFixture.WAIT).orElseThrow() instanceof Outcome.Failed<?> failed
                ? failed.failure()
                : new Failure.NotStarted("it has succeeded");
    }
}
