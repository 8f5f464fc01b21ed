package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.transport.Features;
import dev.hypha.transport.FrameHandler;
import dev.hypha.transport.FrameType;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// What a callee answers to orders of frames that real connections produce only by chance.
class CalleeFramesTest extends ChannelProtocolFixture {
    private static final int CANCELLED = 8;
    private static final int SETTLED = 1;
    private static final int CUTS_OFF = 2;

    /// Connects to a node that listens already, and may send at once.
    private void dial() {
        var _ = new FakeTransport(network).connect(ENDPOINT, peer.hello(), TestNodes.newCodec(), opened -> {
            peer.connection = opened;
            return peer;
        });
    }

    private void spawnSleep(long id, long millis) {
        peer.send(FrameType.SPAWN, 0, id, out -> {
            out.writeLong(TestFunctionsCalls.SLEEP.id());
            out.writeLong(id);
            out.writeLong(millis);
        });
    }

    @Test
    void aCallThatItsCancelHasOvertakenNeverStarts() throws InterruptedException {
        peer.connect();
        peer.send(FrameType.CANCEL, 0, 1, _ -> {});
        spawnSleep(1, 0);
        Frame outcome = peer.next(FrameType.OUTCOME);
        assertEquals(CANCELLED, outcome.flags());
        assertEquals("00", outcome.hex(), "neither started nor abandoned");
    }

    @Test
    void tooManyCancelsOfCallsThatNeverCameBreakTheProtocol() throws InterruptedException {
        peer.connect();
        for (long id = 1; id <= 65_537; id++) {
            peer.send(FrameType.CANCEL, 0, id, _ -> {});
        }
        peer.assertClosedFor("cancelled before they came");
    }

    @Test
    void aCallThatGotNoMemoryHasUsedItsNumber() throws InterruptedException {
        var _ = node.listen(ENDPOINT);
        FakeTransport.Accepting real = network.listeners.get(ENDPOINT);
        FrameHandler.Factory skipsFirstCall = connection -> {
            FrameHandler handler = real.handlers().create(connection);
            handler.onSkipped(1, 0);
            return handler;
        };
        var _ = real.transport().listen(ENDPOINT, real.self(), real.values(), skipsFirstCall);
        dial();
        spawnSleep(1, 0);
        peer.assertClosedFor("has come before");
    }

    @Test
    void aDrainAnnouncesThatItCutsCallsOff() throws InterruptedException {
        network.features = Features.CUT_OFF;
        peer.connect();
        spawnSleep(1, Long.MAX_VALUE);
        var _ = peer.next(FrameType.STARTED);
        var _ = node.drain(Duration.ofMillis(1));
        assertEquals(0, peer.next(FrameType.GOAWAY).flags());
        assertEquals(CUTS_OFF, peer.next(FrameType.GOAWAY).flags());
        assertEquals(CANCELLED, peer.next(FrameType.OUTCOME).flags());
    }

    @Test
    void aCallerThatConnectsAfterADrainLearnsThatNoneOfItsCallsRuns() throws InterruptedException {
        var _ = node.listen(ENDPOINT);
        var _ = node.drain(ChannelFixture.WAIT);
        dial();
        assertEquals(0, peer.next(FrameType.GOAWAY).flags());
        assertEquals(SETTLED, peer.next(FrameType.GOAWAY).flags());
    }
}
