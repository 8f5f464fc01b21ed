package dev.hypha.transport.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import hypha.shaded.io.netty.buffer.ByteBuf;
import hypha.shaded.io.netty.buffer.Unpooled;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;

/// The first bytes of a resuming socket give the same [ResumePoint] or refusal however they are divided, and the
/// reader leaves all that follows.
@Tag("large")
class ResumePointFuzzTest {
    /// The first byte of the input determines how the rest is divided.
    @FuzzTest(maxDuration = "1m")
    @Timeout(120)
    void anyBytesInAnyCutsAreAPointOrARefusal(byte[] input) {
        if (input.length == 0) {
            return;
        }
        ByteBuf bytes = Unpooled.wrappedBuffer(input, 1, input.length - 1);
        Object whole = read(bytes.duplicate(), Integer.MAX_VALUE);
        assertEquals(whole, read(bytes.duplicate(), 1 + (input[0] & 0xff)));
        if (whole instanceof ResumePoint point) {
            assertTrue(point.ages().size() <= ResumePoint.AGES_MAX);
            assertTrue(point.ages().stream().allMatch(age -> age.nanos() >= 0));
            assertEquals(point, read(point.encode(), Integer.MAX_VALUE));
        }
    }

    /// Returns the point, or why there is none.
    private static Object read(ByteBuf bytes, int pieceBytes) {
        ResumePoint.Reader reader = new ResumePoint.Reader();
        try {
            while (bytes.isReadable()) {
                ByteBuf piece = bytes.readSlice(Math.min(pieceBytes, bytes.readableBytes()));
                ResumePoint point = reader.read(piece);
                if (point != null) {
                    assertEquals(point.encode().readableBytes(), bytes.readerIndex() - piece.readableBytes());
                    return point;
                }
                assertEquals(0, piece.readableBytes());
            }
            return "incomplete";
        } catch (ProtocolException e) {
            return e.getMessage();
        }
    }
}
