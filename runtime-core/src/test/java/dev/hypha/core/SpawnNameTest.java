package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.core.internal.bridge.CallerContext;
import dev.hypha.core.internal.frames.Callers;
import dev.hypha.core.internal.frames.CallersTable;
import dev.hypha.core.internal.frames.SpawnFrame;
import dev.hypha.core.internal.frames.SpawnOptions;
import dev.hypha.security.Identity;
import dev.hypha.spi.WireException;
import dev.hypha.spi.WireReader;
import dev.hypha.transport.CloseReason;
import dev.hypha.transport.FrameWriter;
import dev.hypha.transport.OutgoingFrame;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The names of calls that a callee accepts.
class SpawnNameTest {
    private static final int FLAGS = 5;
    private static final int FUNCTION_AND_TASK = 16 + 16;

    private static String sent(String name) {
        byte[] frame = FakeTransport.frame(new OutgoingFrame() {
            @Override
            public void writeTo(FrameWriter out) {
                SpawnFrame.begin(
                        out,
                        9,
                        TestFunctionsCalls.add(2, 3),
                        26,
                        1,
                        0,
                        false,
                        0,
                        Callers.NONE,
                        null,
                        name,
                        CallerContext.NONE,
                        null,
                        null);
            }

            @Override
            public void dropped(CloseReason reason) {}
        });
        ByteBuffer body = ByteBuffer.wrap(frame, FUNCTION_AND_TASK, frame.length - FUNCTION_AND_TASK);
        return SpawnOptions.read(frame[FLAGS], new WireReader(null, body), new CallersTable(new Identity("test:peer")))
                .name();
    }

    @Test
    void theLongestNameOfACallIsTaken() {
        String longest =
                TestFunctionsCalls.add(2, 3).named("ä".repeat(1_000)).name().orElseThrow();
        assertEquals(SpawnFrame.NAME_LENGTH_MAX, longest.length());
        assertEquals(longest, sent(longest));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "two\nlines", "\u001b[31mred", "\u0085"})
    void whatIsNoLineOfTextIsRefused(String name) {
        assertRefused(name);
    }

    @Test
    void whatIsTooLongIsRefused() {
        assertRefused("x".repeat(SpawnFrame.NAME_LENGTH_MAX + 1));
    }

    private static void assertRefused(String name) {
        String message = assertThrows(WireException.class, () -> sent(name)).getMessage();
        assertTrue(message.startsWith("HYP-WIRE-001 the name of a call"), message);
        assertTrue(message.endsWith("" + name.length()), message);
    }
}
