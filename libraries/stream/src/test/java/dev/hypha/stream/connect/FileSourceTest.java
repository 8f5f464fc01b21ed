package dev.hypha.stream.connect;

import static dev.hypha.stream.Bags.assertSameBag;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.stream.Broken;
import dev.hypha.stream.StreamException;
import dev.hypha.stream.View;
import dev.hypha.stream.spi.Source;
import dev.hypha.testkit.internal.Trial;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class FileSourceTest {
    @TempDir
    Path folder;

    private Path append(String name, String text) throws IOException {
        return append(name, text.getBytes(UTF_8));
    }

    private Path append(String name, byte[] bytes) throws IOException {
        return Files.write(folder.resolve(name), bytes, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    private Readers<String> follow() throws IOException {
        return new Readers<>(TextLines.in(folder), String.class, 2);
    }

    @ParameterizedTest
    @CsvSource({
        "UTF-8,false",
        "UTF-8,true",
        "UTF-16LE,true",
        "UTF-16LE,false",
        "UTF-16BE,false",
        "UTF-32LE,true",
        "UTF-32BE,false"
    })
    void aFileThatGrowsByteByByteGivesEachWholeLineOnce(Charset encoding, boolean hasMark) throws IOException {
        Readers<String> readers = follow();
        for (byte each : ((hasMark ? "\uFEFF" : "") + "one\r\n\nĊ😀\rthree\nhalf").getBytes(encoding)) {
            append("a", new byte[] {each});
            readers.drain().restore(1 + (each & 3));
        }
        assertEquals(List.of("one", "", "Ċ😀", "three"), readers.drain().events);
        assertEquals(List.of(), readers.broken);
        assertEquals(Set.of(folder.resolve("a") + " (its last line is not complete)"), readers.supplies.keySet());
    }

    @Test
    void aWholeJsonObjectNeedsNoLineEnd() throws IOException {
        append("a", "{\"page\":\"}\",\"user\":1,\"at\":1000}");
        Readers<View> readers = new Readers<>(JsonLines.in(folder), View.class, 1);
        assertEquals(1, readers.drain().events.size());
        append("a", " \n{\"page\":\"}");
        readers.drain().restore(2);
        assertEquals(List.of(View.of("}", 1, 1)), readers.drain().events);
        assertEquals(List.of(), readers.broken);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFileIsFollowedToANameThatIsNotRead(boolean whileStopped) throws IOException {
        append("log.9", "old\n");
        Readers<String> readers = new Readers<>(TextLines.in(append("log", "1\n")), String.class, 2).drain();
        Files.move(append("log", "2\n"), folder.resolve("log.1"));
        append("log", "3\n");
        if (whileStopped) {
            readers.restore(3);
        }
        readers.drain();
        append("log.1", "4\n");
        Files.copy(append("log", "5\n"), folder.resolve("log.2"));
        Files.writeString(folder.resolve("log"), "6\n");
        assertSameBag(List.of("1", "2", "3", "4", "5", "6"), readers.drain().events, "");
    }

    @Test
    void aCopyThatLacksTheLastLinesOfItsOriginalIsNotReadAgain() throws IOException {
        Path log = append("log", "1\n");
        Readers<String> readers = follow().drain();
        Files.copy(append("log", "2\n"), folder.resolve("log.1"));
        append("log", "destroyed by the rotation\n");
        readers.round().round();
        Files.writeString(log, "3\n");
        assertSameBag(List.of("1", "2", "3"), readers.drain().events, "");
    }

    @Test
    void anInodeWithNewContentIsANewFileDespiteTheSameBeginningAndSize() throws IOException {
        String banner = "x".repeat(10_000);
        Path log = append("log", banner + "\n1\n");
        Readers<String> readers = follow().drain();
        Files.writeString(log, banner + "\n2\n");
        assertEquals(List.of(banner, "1", banner, "2"), readers.drain().events);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it needs the links, permissions or sockets of Unix")
    void equalFilesAreBothReadAndLinksAreNot() throws IOException {
        Files.createSymbolicLink(folder.resolve("current"), append("a", "1\n"));
        for (String name : List.of("b", ".hidden", "c.tmp")) {
            append(name, "1\n");
        }
        Readers<String> readers = follow().drain();
        readers.restore(3);
        assertEquals(List.of("1", "1"), readers.drain().events);
    }

    @Test
    @Tag("trial")
    @Timeout(900) // for the 500 seeds of the trial
    void anyMixOfWritesRotationsAndRestoresGivesEachLineOnce() throws IOException {
        // With seed 78, a replaced file gets the inode of another one that begins alike.
        for (int seed : Trial.FULL ? IntStream.range(0, 500).toArray() : new int[] {0, 1, 2, 3, 8, 78}) {
            Random random = new Random(seed);
            Path home = Files.createDirectory(folder.resolve("" + seed));
            Readers<String> readers = new Readers<>(TextLines.in(home), String.class, 2);
            List<String> written = new ArrayList<>();
            for (int step = 0; step < 60; step++) {
                String name = seed + "/log" + random.nextInt(3);
                Path log = append(name, "");
                List<String> lines =
                        Files.size(log) == 0 && seed % 2 == 0 ? List.of("banner", "n" + step) : List.of("n" + step);
                written.addAll(lines);
                append(name, String.join("\n", lines));
                disturb(readers, random);
                append(name, "\n");
                Path other = home.resolve("old" + step);
                switch (random.nextInt(8)) {
                    case 0 -> {
                        Files.move(log, other);
                        Files.createFile(log);
                    }
                    case 1 -> {
                        byte[] all = Files.readAllBytes(log);
                        int cut = random.nextInt(all.length);
                        Files.write(other, Arrays.copyOf(all, cut));
                        disturb(readers, random);
                        Files.write(other, Arrays.copyOfRange(all, cut, all.length), StandardOpenOption.APPEND);
                        disturb(readers, random);
                        Files.writeString(log, "");
                    }
                    case 2 -> Files.move(Files.copy(log, home.resolve(".new")), log, StandardCopyOption.ATOMIC_MOVE);
                    case 3 -> Files.setLastModifiedTime(log, FileTime.fromMillis(0));
                    default -> disturb(readers, random);
                }
            }
            assertSameBag(written, readers.drain().events, "seed " + seed + ": " + readers.warnings);
            readers.close();
        }
    }

    private static void disturb(Readers<String> readers, Random random) throws IOException {
        if (random.nextInt(5) == 0) {

            readers.restore(1 + random.nextInt(4));
        }
        for (int rounds = random.nextInt(3); rounds > 0; rounds--) {
            readers.round();
        }
    }

    @Test
    void brokenLinesKeepTheirNumbersAndBytesAcrossRestores() throws IOException {
        Path log = append("log", "1\r\n" + "x".repeat(5 << 20));
        Readers<String> readers = follow().drain();
        readers.restore(1);
        append("log", "xx\r\n3\n");
        append("log", new byte[] {'a', (byte) 0xFC, '\n', '5', '\n'});
        assertEquals(List.of("1", "3", "5"), readers.drain().events);
        assertEquals(
                List.of("line 2 of " + log, "line 4 of " + log),
                readers.broken.stream().map(Broken::origin).toList());
        assertEquals(4096, readers.broken.getFirst().bytes().length);
        assertArrayEquals(
                new byte[] {'a', (byte) 0xFC}, readers.broken.getLast().bytes());
    }

    @Test
    void aFileThatIsNotPackedWithGzipIsRefusedOnce() throws IOException {
        append("a.zst", HexFormat.of().parseHex("28b52ffd0458110000310a"));
        Readers<String> readers = follow().drain();
        readers.restore(3);
        assertEquals(
                List.of("the file is compressed; unpack it, or leave it out with the option 'pattern'"),
                readers.drain().reasons());
    }

    @Test
    void aMissingFolderHoldsEventTimeAndKeepsPositions() throws IOException {
        Path home = Files.createDirectory(folder.resolve("in"));
        append("in/a", "1\n");
        Readers<String> readers = new Readers<>(TextLines.in(home), String.class, 1).drain();
        Path away = Files.move(home, folder.resolve("away"));
        for (int minute = 0; minute < 5; minute++) {
            readers.round().now += 60_000;
        }
        assertEquals(Map.of(home + " (there is no such file or folder)", Source.Supply.UNAVAILABLE), readers.supplies);
        assertThrows(
                StreamException.class, () -> new Readers<>(TextLines.in(home).once(), String.class, 1));
        Files.move(away, home);
        assertEquals(List.of("1"), readers.drain().events);
    }

    @Test
    void deletedFilesLeaveTheStateAfterAWeek() throws IOException {
        Path log = append("a", "1\n");
        Readers<String> readers = follow().drain();
        Files.delete(log);
        for (int day = 0; day < 10; day++) {
            readers.drain().now += Duration.ofDays(1).toMillis();
        }
        assertEquals(
                List.of(1, 1),
                readers.drain().positions().stream().map(bytes -> bytes.length).toList());
    }

    @Test
    void onceEndsWhereTheFilesEndedAtTheStart() throws IOException {
        Path log = append("a", "1\n2");
        Readers<String> readers = new Readers<>(TextLines.in(log).once(), String.class, 2);
        append("a", "\n3\n");
        assertEquals(Map.of(log.toString(), Source.Supply.ENDED), readers.round().supplies);
        assertEquals(List.of("1", "2"), readers.events);
    }

    @Test
    @Tag("large")
    void damagedFilesGiveEventsOrBrokenLinesAndNothingTwice() throws IOException {
        Random random = new Random(1);
        for (int file = 0; file < 300; file++) {
            String text = file % 2 == 0
                    ? "page,user,at\n\"a\nb\",1,2026-01-01T00:00:00Z\nc,2,3\n"
                    : "{\"page\":\"a\",\"user\":1,\"at\":5}\n".repeat(2);
            byte[] bytes = text.getBytes(
                    Charset.forName(List.of("UTF-8", "UTF-16", "UTF-32LE").get(file % 3)));
            for (int hit = 0; hit < 2; hit++) {
                bytes[random.nextInt(bytes.length)] =
                        (byte) (random.nextBoolean() ? random.nextInt() : "\"\n\r,\0".charAt(random.nextInt(5)));
            }
            append("f" + file, Arrays.copyOf(bytes, bytes.length - random.nextInt(4)));
        }
        for (FileSource<View> source :
                List.<FileSource<View>>of(Csv.in(folder), Csv.<View>in(folder).once(), JsonLines.in(folder))) {
            Readers<View> readers = new Readers<>(source, View.class, 1).drain();
            List<Integer> counts = List.of(readers.events.size(), readers.broken.size());
            assertFalse(counts.contains(0));
            readers.restore(2);
            assertEquals(counts, List.of(readers.drain().events.size(), readers.broken.size()));
        }
    }
}
