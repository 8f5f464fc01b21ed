package dev.hypha.sql.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ValuesTest {
    private static final List<Object> ALL_KINDS = Arrays.asList(
            null,
            true,
            -2L,
            0.5,
            "ä",
            BigInteger.TEN,
            new BigDecimal("1.50"),
            Instant.ofEpochSecond(1, 2),
            LocalDateTime.of(1970, 1, 1, 0, 0, 3, 4),
            LocalDate.ofEpochDay(5),
            LocalTime.ofNanoOfDay(6),
            new UUID(7, 8),
            Map.of("k", List.of()));

    /// Nodes of different releases exchange these bytes.
    @Test
    void theBytesOfValuesStay() {
        String bytes = "5b000000000000000d" + "30" + "74" + "6cfffffffffffffffe" + "643fe0000000000000"
                + "7300000002c3a4" + "49000000010a"
                + "4e00000002009600000002" + "69000000000000000100000002" + "53000000000000000300000004"
                + "440000000000000005"
                + "540000000000000006" + "7500000000000000070000000000000008"
                + "7b000000000000000173000000016b5b0000000000000000";
        assertEquals(bytes, HexFormat.of().formatHex(Values.bytesOf(ALL_KINDS)));
        assertEquals(ALL_KINDS, Values.readList(ByteBuffer.wrap(HexFormat.of().parseHex(bytes))));
    }

    @Test
    void damagedBytesAreReadOrRefused() {
        Random random = new Random(1);
        int refused = 0;
        for (int round = 0; round < 20_000; round++) {
            byte[] bytes = Values.bytesOf(ALL_KINDS);
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            try {
                var _ = Values.readList(ByteBuffer.wrap(bytes, 0, bytes.length - random.nextInt(2)));
            } catch (IllegalArgumentException e) {
                refused++;
            }
        }
        assertTrue(refused > 10_000 && refused < 20_000, refused + " refused");
    }

    @Test
    void deepNestingIsRefused() {
        Object deep =
                Stream.iterate((Object) 1L, List::of).skip(200).findFirst().orElseThrow();
        assertThrows(IllegalArgumentException.class, () -> Values.readList(ByteBuffer.wrap(Values.bytesOf(deep))));
    }
}
