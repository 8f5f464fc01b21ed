package dev.hypha.spi.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ModifiedUtf8JsonTest {
    private static byte[] escaped(byte[] bytes) {
        return ModifiedUtf8Json.escaped(bytes, 0, bytes.length);
    }

    @Test
    void whatJavaWritesBecomesEscapes() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        new DataOutputStream(out).writeUTF("a\0ä😀힣");
        byte[] written = Arrays.copyOfRange(out.toByteArray(), Short.BYTES, out.size());

        assertEquals("a\\u0000ä\\ud83d\\ude00힣", new String(escaped(written), UTF_8));
    }

    @Test
    void validUtf8AndOtherDamageStay() {
        byte[] valid = "{\"a\":\"ä😀힣\"}".getBytes(UTF_8);
        byte[] damaged = HexFormat.of().parseHex("c081" + "eda022" + "e4" + "eda0");

        assertArrayEquals(valid, escaped(valid));
        assertArrayEquals(damaged, escaped(damaged));
    }

    @Test
    void aStreamGivesTheSameWhereverItsPiecesEnd() throws IOException {
        byte[] alphabet = HexFormat.of().parseHex("61c080eda0bd9f");
        for (int seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            byte[] bytes = new byte[random.nextInt(60)];
            for (int at = 0; at < bytes.length; at++) {
                bytes[at] = alphabet[random.nextInt(alphabet.length)];
            }
            InputStream inPieces = new ByteArrayInputStream(bytes) {
                @Override
                public synchronized int read(byte[] into, int from, int most) {
                    return super.read(into, from, Math.min(most, 1 + random.nextInt(4)));
                }
            };

            assertArrayEquals(escaped(bytes), new ModifiedUtf8Json(inPieces).readAllBytes(), "seed " + seed);
        }
    }
}
