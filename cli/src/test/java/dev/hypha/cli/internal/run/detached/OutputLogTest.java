package dev.hypha.cli.internal.run.detached;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OutputLogTest {
    @TempDir
    Path folder;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private long position;
    private long dropped;

    private void readAll() throws IOException {
        OutputLog.Records records;
        do {
            records = OutputLog.read(folder, position);
            records.copyTo(new PrintStream(out), new PrintStream(err));
            dropped += records.from() - position;
            position = records.next();
        } while (!records.text().isEmpty());
    }

    private static void print(OutputLog log, String text) {
        log.append(false, text.getBytes(UTF_8), text.length());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aReaderGetsEachByteOfBothStreamsOnceWheneverItReads(int seed) throws IOException {
        Random random = new Random(seed);
        List<ByteArrayOutputStream> printed = List.of(new ByteArrayOutputStream(), new ByteArrayOutputStream());
        try (OutputLog log = new OutputLog(folder, 100_000)) {
            for (int i = 0; i < 200; i++) {
                byte[] chunk = new byte[OutputLog.CHUNK_BYTES];
                random.nextBytes(chunk);
                random.ints(random.nextInt(20), 0, 10).forEach(at -> chunk[at] = '\n');
                int length = 1 + random.nextInt(random.nextBoolean() ? 10 : chunk.length);
                int stream = random.nextInt(2);
                log.append(stream == 1, chunk, length);
                printed.get(stream).write(chunk, 0, length);
                if (random.nextInt(20) == 0) {
                    readAll();
                }
            }
        }
        readAll();

        assertArrayEquals(printed.get(0).toByteArray(), out.toByteArray());
        assertArrayEquals(printed.get(1).toByteArray(), err.toByteArray());
        assertEquals(0, dropped);
    }

    @Test
    void aLongOutputKeepsItsEndAndAReaderLearnsWhatIsGone() throws IOException {
        try (OutputLog log = new OutputLog(folder, 100)) {
            IntStream.range(100, 300).forEach(number -> print(log, "ln. " + number + "\n"));
        }
        readAll();

        assertEquals(
                IntStream.range(210, 300).mapToObj(number -> "ln. " + number).toList(),
                out.toString(UTF_8).lines().toList());
        assertEquals(110 * 10, dropped);
    }

    @Test
    void whatTheDiskRefusesIsAGapAlsoAtTheEnd() throws IOException {
        Path away = folder.resolve("away");
        Path run = Files.createDirectory(folder.resolve("run"));
        try (OutputLog log = new OutputLog(run, 5)) {
            for (String word : List.of("one\n", "lost\n", "two\n", "lost\n")) {
                Path now = word.equals("lost\n") ? Files.move(run, away) : run;
                print(log, word);
                Files.move(now, run);
            }
        }
        folder = run;
        readAll();

        assertEquals("one\ntwo\n", out.toString(UTF_8));
        assertEquals(2L * "1 lost\n".length(), dropped);
    }
}
