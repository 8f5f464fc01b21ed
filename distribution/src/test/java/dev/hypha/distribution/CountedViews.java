package dev.hypha.distribution;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Feeds the sample stream `views-by-page` without a pause, and checks that each count comes once. In each minute of
/// event time, a page named after the minute is viewed ten times.
final class CountedViews implements AutoCloseable {
    /// The job, for workers that have the shared volume at `/data`.
    static final String JOB = """
            name: views
            program: {name: views-by-page, disorder: 5s, silence: 1h}
            delivery: exactly-once
            sources:
              views: {type: json-lines, path: /data/views}
            sinks:
              counts: {type: files, path: /data/counts}
            execution: {workers: 3}
            checkpoint: {every: 2s, store: file, path: /data/checkpoints}
            """;

    private static final int VIEWS = 10;

    private final Path input;
    private final Path output;
    private final FutureTask<Integer> feeding = new FutureTask<>(this::feed);
    private volatile boolean ending;

    /// @param data where this JVM finds the shared volume
    CountedViews(Path data) throws IOException {
        input = Files.createDirectory(data.resolve("views")).resolve("web.jsonl");
        output = data.resolve("counts");
        Thread.startVirtualThread(feeding);
    }

    /// Returns the number of whole minutes.
    private int feed() throws IOException, InterruptedException {
        int minute = 0;
        for (; !ending; minute++) {
            for (int view = 0; view < VIEWS; view++) {
                append(minute, view * 6);
                Thread.sleep(50);
            }
        }
        append(minute, 30); // closes the last window
        return minute;
    }

    private void append(int minute, int second) throws IOException {
        Instant at = Instant.parse("2026-01-01T00:00:00Z").plusSeconds(minute * 60L + second);
        String view = "{\"page\": \"/%05d\", \"user\": 1, \"at\": \"%s\"}\n".formatted(minute, at);
        Files.writeString(input, view, CREATE, APPEND);
    }

    /// Waits until the job has published another count.
    void awaitProgress() throws IOException {
        int before = counts().size();
        Await.until("a count after the first " + before, () -> counts().size() > before);
    }

    /// Ends the input, and compares all counts.
    void finish() throws Exception {
        ending = true;
        List<String> expected = IntStream.range(0, feeding.get())
                .mapToObj(minute -> "/%05d %d".formatted(minute, VIEWS))
                .toList();
        assertEquals(expected, Await.value(this::counts, counts -> counts.size() >= expected.size()));
        System.out.println("trial: each of " + expected.size() + " windows was counted once");
    }

    private List<String> counts() throws IOException {
        List<String> lines = new ArrayList<>();
        if (Files.exists(output)) {
            try (Stream<Path> files = Files.list(output)) {
                for (Path file :
                        files.filter(each -> each.toString().endsWith(".jsonl")).toList()) {
                    lines.addAll(Files.readAllLines(file));
                }
            }
        }
        return lines.stream()
                .map(line -> Yaml.documents(line).getFirst())
                .map(count -> count.text("key") + " " + count.text("count"))
                .sorted()
                .toList();
    }

    @Override
    public void close() {
        feeding.cancel(true);
    }
}
