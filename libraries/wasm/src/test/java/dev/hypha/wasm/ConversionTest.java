package dev.hypha.wasm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.wasm.internal.Conversion;
import org.junit.jupiter.api.Test;

class ConversionTest {
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Picture(byte[] data) {}

    @Test
    void bytesMayExceedJacksonsLimitForStrings() {
        Conversion<Picture> pictures = Conversion.of(Picture.class);
        byte[] output = pictures.write(new Picture(new byte[16_000_000]));

        assertEquals(16_000_000, pictures.read(output).data().length);
    }
}
