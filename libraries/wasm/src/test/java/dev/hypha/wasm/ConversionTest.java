package dev.hypha.wasm;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.wasm.internal.Conversion;
import org.junit.jupiter.api.Test;

class ConversionTest {
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Picture(byte[] data) {}

    record Note(String text) {}

    @Test
    void aGuestMayWriteModifiedUtf8() {
        byte[] output = "{\"text\":\"a\u00C0\u0080b\"}".getBytes(ISO_8859_1);

        assertEquals(new Note("a\0b"), Conversion.of(Note.class).read(output));
    }

    @Test
    void bytesMayExceedJacksonsLimitForStrings() {
        Conversion<Picture> pictures = Conversion.of(Picture.class);
        byte[] output = pictures.write(new Picture(new byte[16_000_000]));

        assertEquals(16_000_000, pictures.read(output).data().length);
    }
}
