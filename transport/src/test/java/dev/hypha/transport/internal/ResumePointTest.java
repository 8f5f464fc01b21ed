package dev.hypha.transport.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import hypha.shaded.io.netty.buffer.ByteBuf;
import hypha.shaded.io.netty.buffer.ByteBufUtil;
import hypha.shaded.io.netty.buffer.Unpooled;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ResumePointTest {
    private static final ResumePoint POINT = new ResumePoint(0x0102, List.of(new ResumePoint.Age(7, 9)));
    private static final String BYTES = "0201000000000000" + "01000000" + "0700000000000000" + "0900000000000000";

    @Test
    void itsBytesStayAsTheyAre() {
        assertEquals(BYTES, ByteBufUtil.hexDump(POINT.encode()));
    }

    @Test
    void itIsReadInAnyPiecesAndLeavesWhatFollows() {
        for (int cut = 0; cut < BYTES.length() / 2; cut++) {
            ByteBuf bytes = Unpooled.wrappedBuffer(HexFormat.of().parseHex(BYTES + "ff"));
            ResumePoint.Reader reader = new ResumePoint.Reader();
            assertNull(reader.read(bytes.readSlice(cut)));
            assertEquals(POINT, reader.read(bytes));
            assertEquals(1, bytes.readableBytes());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, ResumePoint.AGES_MAX + 1, Integer.MAX_VALUE})
    void anImpossibleNumberOfAgesIsRefused(int count) {
        ByteBuf bytes = POINT.encode().setIntLE(Long.BYTES, count);
        assertThrows(ProtocolException.class, () -> new ResumePoint.Reader().read(bytes));
    }

    @ParameterizedTest
    @ValueSource(longs = {-1, 99, 111})
    void aCountOutsideTheKeptBytesIsRefused(long count) {
        KeptBytes kept = new KeptBytes(100);
        kept.add(Unpooled.wrappedBuffer(new byte[10]), 0);
        assertThrows(ProtocolException.class, () -> kept.replay(count, ByteBuf::release));
    }
}
