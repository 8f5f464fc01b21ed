package dev.hypha.transport.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.NodeId;
import dev.hypha.security.PlaintextSecurity;
import dev.hypha.transport.Hello;
import dev.hypha.transport.TransportOptions;
import hypha.shaded.io.netty.buffer.Unpooled;
import hypha.shaded.io.netty.channel.embedded.EmbeddedChannel;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A link whose socket never fills.
class NettyLinkTest {
    private static final Setup SETUP = new Setup(
            true,
            "embedded",
            new Hello("test", new NodeId("node"), 1, 1, true, Map.of(), List.of(), 0),
            new BatchWriterTest.NoValues(),
            _ -> {
                throw new AssertionError("nobody connects");
            },
            TransportOptions.DEFAULTS,
            PlaintextSecurity.loopbackOnly(),
            new Admission());

    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final NettyLink link = new NettyLink(channel, channel.eventLoop(), SETUP, null, "embedded");
    private final AtomicInteger resumed = new AtomicInteger();

    @BeforeEach
    void install() {
        channel.pipeline().addLast(link);
    }

    private boolean writeHalfTheLimit() {
        link.write(Unpooled.wrappedBuffer(new byte[NettyLink.WRITE_BYTES_MAX / 2]));
        return link.flush(resumed::incrementAndGet);
    }

    @Test
    void aWriterPausesForOtherConnections() {
        for (int pauses = 0; pauses < 3; pauses++) {
            assertTrue(writeHalfTheLimit());
            assertFalse(writeHalfTheLimit());
            assertEquals(pauses, resumed.get());
            var _ = channel.runScheduledPendingTasks();
            assertEquals(pauses + 1, resumed.get());
        }
    }

    @Test
    void aWriterThatPausesIsResumedWhenTheLinkCloses() {
        assertTrue(writeHalfTheLimit());
        assertFalse(writeHalfTheLimit());
        var _ = channel.close();
        assertEquals(1, resumed.get());
    }
}
