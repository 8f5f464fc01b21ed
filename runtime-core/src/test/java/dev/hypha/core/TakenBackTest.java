package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.JoinHandle;
import dev.hypha.core.internal.frames.ControlFlags;
import dev.hypha.core.internal.support.Quiet;
import dev.hypha.transport.CloseReason;
import dev.hypha.transport.FrameType;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The frames that are exchanged when a call waits and another node has room. The call never runs twice.
class TakenBackTest extends ChannelProtocolFixture {
    private static final int NOT_STARTED = 3;
    private static final int CANCELLED = 8;
    private static final int SUCCESS = 0;

    private final List<JoinHandle<String>> handles = new ArrayList<>();

    /// Spawns calls until one goes to the peer, because the node also runs some itself.
    private long spawnedAtPeer() throws InterruptedException {
        while (peer.frames.isEmpty()) {
            handles.add(node.spawn(TestFunctionsCalls.whereAmI()));
            JoinHandle<String> last = handles.getLast();
            assertTrue(Quiet.await(ChannelFixture.WAIT, () -> !peer.frames.isEmpty() || last.isDone()));
        }
        return peer.next(FrameType.SPAWN).id();
    }

    /// The peer still reports that it is full if it receives calls meanwhile.
    private void assertAllRanHere() throws InterruptedException {
        for (JoinHandle<String> each : handles) {
            assertTrue(
                    Quiet.await(ChannelFixture.WAIT, () -> {
                        stayFull();
                        return each.isDone();
                    }),
                    each::toString);
            assertEquals("node", each.join());
        }
    }

    private void stayFull() {
        for (Frame frame = peer.frames.poll(); frame != null; frame = peer.frames.poll()) {
            if (frame.type() == FrameType.SPAWN) {
                peer.send(FrameType.QUEUED, 0, frame.id(), _ -> {});
            } else if (frame.type() == FrameType.CANCEL) {
                answer(frame.id(), false);
            }
        }
    }

    private Frame takenBack() throws InterruptedException {
        Frame cancel = peer.next(FrameType.CANCEL);
        assertEquals(ControlFlags.CANCEL_TAKES_BACK, cancel.flags());
        return cancel;
    }

    private void answer(long id, boolean started) {
        peer.send(FrameType.OUTCOME, CANCELLED, id, out -> out.writeByte((byte) (started ? 1 : 0)));
    }

    @Test
    void aCallThatWaitsAtAFullNodeRunsWhereThereIsRoom() throws InterruptedException {
        peer.accept();
        long id = spawnedAtPeer();
        peer.send(FrameType.QUEUED, 0, id, _ -> {});
        assertEquals(id, takenBack().id());
        answer(id, false);
        assertAllRanHere();
        for (int i = 0; i < 20; i++) {
            handles.add(node.spawn(TestFunctionsCalls.whereAmI()));
        }
        assertAllRanHere();
    }

    @Test
    void aStartThatCrossesTheQuestionIsNotAllowed() throws InterruptedException {
        peer.accept();
        long id = spawnedAtPeer();
        peer.send(FrameType.QUEUED, 0, id, _ -> {});
        var _ = takenBack();
        peer.send(FrameType.STARTED, ControlFlags.STARTED_AWAITS_PROCEED, id, _ -> {});
        assertEquals(id, takenBack().id(), "and no PROCEED");
        peer.connection.close(new CloseReason(CloseReason.Kind.LOCAL, "lost"));
        assertAllRanHere();
    }

    @Test
    void aCallThatHasStartedStays() throws InterruptedException {
        peer.accept();
        long id = spawnedAtPeer();
        peer.send(FrameType.STARTED, ControlFlags.STARTED_AWAITS_PROCEED, id, _ -> {});
        assertEquals(id, peer.next(FrameType.PROCEED).id());
        peer.send(FrameType.QUEUED, 0, id, _ -> {}); // late
        peer.send(FrameType.OUTCOME, SUCCESS, id, out -> out.writeString("there"));
        assertEquals(
                "there",
                handles.getLast().outcome(ChannelFixture.WAIT).orElseThrow().orThrow());
        assertTrue(peer.frames.isEmpty());
    }

    @Test
    void aCalleeGivesBackWhatWaitsAndNothingElse() throws InterruptedException {
        node.close();
        node = TestNodes.node("node", new FakeTransport(network), NodeOptions.DEFAULT.withConcurrency(1));
        owner = new TestOwner(node);
        peer.connect();
        sleep(1, 300);
        sleep(2, 0);
        assertEquals(2, peer.next(FrameType.QUEUED).id());
        for (long id = 1; id <= 2; id++) {
            peer.send(FrameType.CANCEL, ControlFlags.CANCEL_TAKES_BACK, id, _ -> {});
        }
        Frame back = nextOutcome();
        assertEquals(2, back.id());
        assertEquals(NOT_STARTED, back.flags());
        Frame ran = nextOutcome();
        assertEquals(1, ran.id());
        assertEquals(SUCCESS, ran.flags());
    }

    private void sleep(long id, long millis) {
        peer.send(FrameType.SPAWN, 0, id, out -> {
            out.writeLong(TestFunctionsCalls.SLEEP.id());
            out.writeLong(id);
            out.writeLong(millis);
        });
    }

    private Frame nextOutcome() throws InterruptedException {
        Frame frame = peer.frames.take();
        while (frame.type() == FrameType.STARTED) {
            frame = peer.frames.take();
        }
        assertEquals(FrameType.OUTCOME, frame.type());
        return frame;
    }
}
