package dev.hypha.coordination.internal.log;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.coordination.internal.log.LogFormat.Batch;
import dev.hypha.coordination.internal.log.LogFormat.Founding;
import dev.hypha.coordination.internal.log.LogFormat.Manifest;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Stores keep these bytes, so they must stay readable.
class LogFormatTest {
    private static final String FOUNDING = "0100000000000000070000000337af6031";
    private static final String BATCH = "0100000000000000070003627e3100000001000000020102be39a365";
    private static final String MANIFEST = "01000000000000000c0000000000000007000000020000006378d00d5e";

    private static final String NAMED_FOUNDING = "01000000000000000700000003000473686f704141f990";
    private static final String TIME = "0100000000000000040000000000002328bace200f";
    private static final String CHALLENGE = "010003627e310003617e320000000201dc4db507";

    private static byte[] bytes(String hex) {
        return HexFormat.of().parseHex(hex);
    }

    @Test
    void version1IsWrittenAndRead() throws IOException {
        assertEquals(new Founding(7, 3, Optional.empty()), Founding.of(bytes(FOUNDING)));
        assertArrayEquals(bytes(FOUNDING), new Founding(7, 3, Optional.empty()).bytes());
        assertEquals(new Manifest(12, 7, 2, 99), Manifest.of(bytes(MANIFEST)));
        assertArrayEquals(bytes(MANIFEST), new Manifest(12, 7, 2, 99).bytes());
        assertEquals("12-0000000000000007", Manifest.of(bytes(MANIFEST)).snapshot());
        assertArrayEquals(bytes(BATCH), new Batch(7, "b~1", List.of(new byte[] {1, 2})).bytes());
        assertArrayEquals(bytes(BATCH), Batch.of(bytes(BATCH), 1).bytes());
    }

    @Test
    void theNameOfAClusterAndTheNotesAreWrittenAndRead() throws IOException {
        Founding founding = new Founding(7, 3, Optional.of("shop"));
        assertEquals(founding, Founding.of(bytes(NAMED_FOUNDING)));
        assertArrayEquals(bytes(NAMED_FOUNDING), founding.bytes());
        assertEquals(new LogFormat.Time(4, 9000), LogFormat.Time.of(bytes(TIME)));
        assertArrayEquals(bytes(TIME), new LogFormat.Time(4, 9000).bytes());
        LogFormat.Challenge challenge = new LogFormat.Challenge("b~1", "a~2", 2, true);
        assertEquals(challenge, LogFormat.Challenge.of(bytes(CHALLENGE)));
        assertArrayEquals(bytes(CHALLENGE), challenge.bytes());
    }

    @Test
    void everyChangedByteAndEveryCutIsNoticed() {
        for (int position = 0; position < bytes(BATCH).length; position++) {
            byte[] changed = bytes(BATCH);
            changed[position] ^= 4;
            byte[] cut = Arrays.copyOf(bytes(BATCH), position);

            assertThrows(IOException.class, () -> Batch.of(changed, 1));
            assertThrows(IOException.class, () -> Batch.of(cut, 1));
        }
    }
}
