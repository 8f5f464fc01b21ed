package dev.hypha.spi.internal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretFilesTest {
    @TempDir
    Path folder;

    private Path file(String text, Charset charset) throws IOException {
        return Files.writeString(folder.resolve("secret"), text, charset);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "t0ken",
                "t0ken\r\n",
                "\n  t0ken\u00a0\n\n",
                "t0ken\nsecond\n",
                "t0ken\n# until März",
                "t0ken\n\0"
            })
    void aTokenIsTheFirstLineWithText(String text) throws IOException {
        for (Charset charset : List.of(UTF_8, UTF_16, ISO_8859_1)) {
            assertEquals(Optional.of("t0ken"), SecretFiles.token(file(text, charset)), charset.name());
        }
    }

    @Test
    void aTokenThatAToolHasWrappedIsJoined() throws IOException {
        byte[] bytes = new byte[200];

        assertEquals(
                Optional.of(Base64.getEncoder().encodeToString(bytes)),
                SecretFiles.token(file(Base64.getMimeEncoder().encodeToString(bytes), UTF_8)));
    }

    @Test
    void severalWordsAreRefusedWithoutShowingThem() throws IOException {
        Path file = file("Bearer t0ken", UTF_8);

        assertEquals(
                file + ": a token-file must contain one token and nothing else",
                assertThrows(IOException.class, () -> SecretFiles.token(file)).getMessage());
    }

    @Test
    void aPasswordKeepsItsBlanks() throws IOException {
        assertEquals(Optional.of(" open sésame "), SecretFiles.password(file(" open sésame \r\nnote", UTF_16)));
    }

    @Test
    void theLastPasswordServesWhenNoneCanBeRead() {
        Iterator<String> readings = List.of("first", "second").iterator();
        Supplier<Optional<String>> password = SecretFiles.rereading(() -> Optional.of(readings.next()));

        assertEquals(Optional.of("second"), password.get());
        assertEquals(Optional.of("second"), password.get());
    }
}
