package dev.hypha.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The input and the results of the stream `visits` in `src/test/programs/stream`. It counts the visits of each page in
/// sliding windows of two seconds, and each page has one visit in each second. So a window is always half full.
final class Visits {
    private static final int PAGES = 30;

    private final Path folder;
    private int seconds;

    Visits(Path folder) throws IOException {
        this.folder = folder;
        Files.createDirectories(folder.resolve("visits"));
    }

    String job(int workers) {
        return """
                name: visits
                program: {name: visits}
                delivery: exactly-once
                sources:
                  visits: {type: json-lines, path: '%1$s/visits'}
                sinks:
                  counts: {type: files, path: '%1$s/counts'}
                execution: {workers: %2$d, workers-per-node: 1}
                checkpoint: {every: 500ms, store: file, path: '%1$s/checkpoints'}
                """.formatted(folder, workers);
    }

    /// Adds the visits of the next second.
    void add() throws IOException {
        Files.write(
                folder.resolve("visits/web.jsonl"),
                IntStream.range(0, PAGES)
                        .mapToObj(page -> "{\"page\": \"/%d\", \"millis\": %d}".formatted(page, 1000L * seconds))
                        .toList(),
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
        seconds++;
    }

    /// The results of all windows that have closed, in sorted order.
    List<String> expected() {
        return IntStream.range(0, PAGES * (seconds - 1))
                .mapToObj(each -> "{\"page\":\"/%d\",\"end\":%d,\"visits\":%d}"
                        .formatted(each % PAGES, each / PAGES + 1, each < PAGES ? 1 : 2))
                .sorted()
                .toList();
    }

    /// The results that the job has published, in sorted order.
    List<String> published() throws IOException {
        List<String> lines = new ArrayList<>();
        try (Stream<Path> files = Files.list(Files.createDirectories(folder.resolve("counts")))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                lines.addAll(Files.readAllLines(file));
            }
        }
        return lines.stream().sorted().toList();
    }
}
