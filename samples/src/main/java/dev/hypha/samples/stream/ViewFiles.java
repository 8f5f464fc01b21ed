package dev.hypha.samples.stream;

import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.ObjectStore;
import dev.hypha.stream.Count;
import dev.hypha.stream.Window;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Writes views to growing files, and counts them in a plain loop.
final class ViewFiles {
    private static final int FILES = 12;
    private static final int PAGES = 200;
    private static final Instant BEGIN = Instant.parse("2026-01-01T00:00:00Z");

    private final Path folder;
    private final Random random;
    private final Map<Instant, long[]> counts = new HashMap<>();
    private long written;

    ViewFiles(Path folder, long seed) throws IOException {
        this.folder = Files.createDirectories(folder);
        this.random = new Random(seed);
    }

    long written() {
        return written;
    }

    /// Appends views that are 5 ms apart, and up to 3 s out of order.
    void append(int views) throws IOException {
        List<StringBuilder> lines =
                Stream.generate(StringBuilder::new).limit(FILES).toList();
        for (int each = 0; each < views; each++) {
            int page = random.nextInt(PAGES);
            Instant at = BEGIN.plusMillis(5 * written + random.nextInt(3000));
            counts.computeIfAbsent(at.truncatedTo(ChronoUnit.MINUTES), _ -> new long[PAGES])[page]++;
            lines.get(each % FILES).append(line(page, at));
        }
        for (int file = 0; file < FILES; file++) {
            append(file, lines.get(file));
        }
    }

    /// Appends a view of the next day to each file, which closes all earlier windows. Their own window stays open.
    void closeWindows() throws IOException {
        Instant nextDay = BEGIN.plusMillis(5 * written).plus(Duration.ofDays(1));
        for (int file = 0; file < FILES; file++) {
            append(file, line(0, nextDay));
        }
    }

    /// Turns the files into new objects.
    void moveTo(ObjectStore store, ObjectPath prefix) throws IOException {
        for (int file = 0; file < FILES; file++) {
            Path path = pathOf(file);
            store.save(prefix.resolve(written + "/" + path.getFileName()), Files.readAllBytes(path));
            Files.delete(path);
        }
    }

    private String line(int page, Instant at) {
        return "{\"page\":\"/" + page + "\",\"user\":" + written++ + ",\"at\":\"" + at + "\"}\n";
    }

    private void append(int file, CharSequence text) throws IOException {
        Files.writeString(pathOf(file), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    Set<Count<String, Window>> expected() {
        Set<Count<String, Window>> expected = new HashSet<>();
        counts.forEach((minute, pages) -> IntStream.range(0, PAGES)
                .filter(page -> pages[page] > 0)
                .forEach(page -> expected.add(
                        new Count<>("/" + page, new Window(minute, minute.plus(Duration.ofMinutes(1))), pages[page]))));
        return expected;
    }

    private Path pathOf(int file) {
        return folder.resolve("server-" + file + ".jsonl");
    }
}
