package dev.hypha.stream.internal.files;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class LinesTest {
    /// UTF-16 is searched character by character, and single bytes eight at a time.
    @Test
    void bothWaysOfSearchingFindTheSameEnds() {
        Lines wide = new Lines(StandardCharsets.UTF_16BE);
        String alphabet = "aaaaaaaaaaaa,, \t\"\n\r\u000b\u000c#\u008a\u00ff";
        Random random = new Random(1);
        for (int round = 0; round < 20_000; round++) {
            String text = random.ints(random.nextInt(40), 0, alphabet.length())
                    .mapToObj(at -> alphabet.substring(at, at + 1))
                    .collect(Collectors.joining());
            byte[] one = text.getBytes(StandardCharsets.ISO_8859_1);
            byte[] two = text.getBytes(StandardCharsets.UTF_16BE);
            int from = random.nextInt(one.length + 1);
            int to = random.nextInt(from, one.length + 1);
            boolean isAll = random.nextBoolean();

            assertEquals(wide.end(two, 2 * from, 2 * to), 2 * Lines.PLAIN.end(one, from, to), text);
            assertEquals(
                    wide.rowEnd(two, 2 * from, 2 * to, ',', isAll),
                    2 * Lines.PLAIN.rowEnd(one, from, to, ',', isAll),
                    text);
        }
    }
}
