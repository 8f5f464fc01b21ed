package dev.hypha.cli.internal.run.keeper;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ByteSearchTest {
    /// Neighbours of the wanted bytes, and those that borrow or have the high bit.
    private static final byte[] DRAWN = {0, 1, 9, 10, 11, 26, 27, 28, 127, -128, -118, -101, -1};

    @Test
    void itFindsWhatAPlainLoopFinds() {
        Random random = new Random(1);
        for (int round = 0; round < 20_000; round++) {
            byte[] bytes = new byte[random.nextInt(40)];
            for (int i = 0; i < bytes.length; i++) {
                bytes[i] = DRAWN[random.nextInt(DRAWN.length)];
            }
            byte one = DRAWN[random.nextInt(DRAWN.length)];
            byte other = DRAWN[random.nextInt(DRAWN.length)];
            int to = random.nextInt(bytes.length + 1);
            int from = random.nextInt(to + 1);

            int plain = IntStream.range(from, to)
                    .filter(at -> bytes[at] == one || bytes[at] == other)
                    .findFirst()
                    .orElse(to);
            assertEquals(plain, ByteSearch.indexOf(bytes, from, to, one, other));
        }
    }
}
