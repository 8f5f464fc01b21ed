package dev.hypha.stream;

import static dev.hypha.stream.Bags.assertSameBag;

import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.checkpoint.FileCheckpointStore;
import dev.hypha.stream.connect.Csv;
import dev.hypha.stream.connect.FileSink;
import dev.hypha.stream.connect.FileSource;
import dev.hypha.stream.connect.JsonLines;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.Fixtures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// [LaterOperators] continue from the checkpoint of a release, and get the results that the release got from there. It
/// has events that wait for their time, calls in the background, and closed windows of which a late event corrects one.
@Timeout(120)
class ReleasedStepsTest {
    private static final int HALF = 80;

    /// Writes the fixture into a folder.
    public static void main(String[] arguments) throws Exception {
        Path folder = Path.of(arguments[0]);
        long lines = EveryOperator.append(folder, 0, HALF);
        try (CheckpointStore store = FileCheckpointStore.open(folder.resolve("store"));
                RunningStream job = job(folder, Instant.parse("2026-03-22T00:00:00Z"), files -> files, store)
                        .workers(2)
                        .start()) {
            Await.until(() -> job.progress().events() == lines);
            job.pause();
        }
        Path copy = Fixtures.scratch();
        Fixtures.copy(folder, copy);
        Files.write(folder.resolve("expected.txt"), finish(copy));
    }

    private static StreamJob job(
            Path folder, Instant heldFrom, UnaryOperator<FileSource<?>> ending, CheckpointStore store) {
        return StreamJob.of(new LaterOperators(heldFrom))
                .source("views", ending.apply(JsonLines.in(folder.resolve("views"))))
                .source("prices", ending.apply(Csv.in(folder.resolve("prices"))))
                .sink("results", FileSink.into(folder.resolve("results")).asText())
                .exactlyOnce(store, Duration.ofHours(1));
    }

    private static List<String> finish(Path folder) throws Exception {
        EveryOperator.append(folder, HALF, 2 * HALF);
        Files.writeString(
                folder.resolve("views/late.jsonl"),
                "{\"page\": \"/0\", \"user\": " + LaterOperators.LATE_USER + ", \"at\": \"2026-03-10T00:00:00Z\"}\n");
        try (CheckpointStore store = FileCheckpointStore.open(folder.resolve("store"));
                RunningStream job = job(folder, Instant.MAX, FileSource::once, store)
                        .workers(3)
                        .start()) {
            job.join();
        }
        return Releases.published(folder.resolve("results")).stream().sorted().toList();
    }

    static List<Path> fixtures() throws IOException {
        return Fixtures.named("stream-steps.zip");
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void eachStepContinues(Path fixture, @TempDir Path folder) throws Exception {
        Fixtures.unpack(fixture, folder);

        assertSameBag(Files.readAllLines(folder.resolve("expected.txt")), finish(folder), fixture.toString());
    }
}
