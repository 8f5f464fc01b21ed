package dev.hypha.spi.internal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextFilesTest {
    private static final List<String> TEXTS = List.of(
            "",
            "x",
            "x\n",
            "x\r\n",
            "\nname: a",
            "pässword €",
            "€uro\n",
            "пароль\r\n",
            "密码 2024\n",
            "a一",
            "key \uD83D\uDD11\n");

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void aTextIsTheSameWithAndWithoutAMark(Charset charset) throws CharacterCodingException {
        for (String text : TEXTS) {
            for (String mark : List.of("", "\uFEFF")) {
                byte[] bytes = (mark + text).getBytes(charset);
                assertEquals(text, TextFiles.decode(bytes));
                assertArrayEquals(text.getBytes(UTF_8), TextFiles.utf8(bytes), text);
            }
        }
    }

    @Test
    void aStrayZeroAtTheEndDoesNotChangeTheEncoding() throws CharacterCodingException {
        for (String text : List.of("secret\n\0", "secrets\n\0", "geheimniß\n\0")) {
            assertEquals(text, TextFiles.decode(text.getBytes(UTF_8)));
        }
    }

    @Test
    void anotherEncodingIsRefusedOrLeftAsItIs() {
        byte[] latin = "# Größe\n".getBytes(ISO_8859_1);
        assertThrows(CharacterCodingException.class, () -> TextFiles.decode(latin));
        assertArrayEquals(latin, TextFiles.utf8(latin));
    }

    @Test
    void aTextThatEndsWithinACharacterIsRefused() {
        byte[] whole = "secret".getBytes(UTF_16);
        assertThrows(CharacterCodingException.class, () -> TextFiles.decode(Arrays.copyOf(whole, whole.length - 1)));
    }
}
