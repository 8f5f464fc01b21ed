package dev.hypha.cli.internal.run.hosts;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.spi.internal.Digest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShippedFileTest {
    private final byte[] content = new byte[200_000];
    private final ByteArrayOutputStream sent = new ByteArrayOutputStream();
    private ShippedFile file;

    @BeforeEach
    void write(@TempDir Path folder) throws IOException {
        new Random(1).nextBytes(content);
        Path path = Files.write(folder.resolve("shop.jar"), content);
        file = new ShippedFile(path, Digest.of(path), content.length);
    }

    private void send() throws IOException {
        file.copyTo((piece, length) -> sent.write(piece, 0, length));
    }

    @Test
    void itArrivesWhole() throws IOException {
        send();

        assertArrayEquals(content, sent.toByteArray());
    }

    @ParameterizedTest
    @ValueSource(ints = {100_000, 200_000, 300_000})
    void aHostNeverGetsAllBytesOfAFileThatHasChanged(int length) throws IOException {
        Files.write(file.path(), new byte[length]);

        assertThrows(LaunchException.class, this::send);
        assertTrue(sent.size() < content.length);
    }
}
