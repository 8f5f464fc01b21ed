package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.transport.FrameType;
import org.junit.jupiter.api.Test;

/// What a callee answers to orders of frames that real connections produce only by chance.
class CalleeFramesTest extends ChannelProtocolFixture {
    private static final int CANCELLED = 8;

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
}
