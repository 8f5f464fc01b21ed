package dev.hypha.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.checkpoint.FileCheckpointStore;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A job goes on with the defaults of the release that has stored it, unless the user chooses others.
@Timeout(120)
class ReleasedDefaultsTest {
    private static final Instant NOON = Instant.parse("2025-03-01T12:00:00Z");

    /// The sum has the copy of a file, but not the subfolder and the late event.
    private static final String OF_SECOND_RELEASE = "{\"users\":21,\"twice\":42}";

    private static final String CURRENT = "{\"users\":1111}";

    @TempDir
    private Path folder;

    record Total(long users) {
        public long getTwice() {
            return 2 * users;
        }
    }

    /// Writes the fixture into a folder.
    public static void main(String[] arguments) throws Exception {
        storePaused(Path.of(arguments[0]), job -> job);
    }

    static void storePaused(Path folder, UnaryOperator<StreamJob> choice) throws Exception {
        write(folder, "first.jsonl", 1, 1);
        try (CheckpointStore store = FileCheckpointStore.open(folder.resolve("store"));
                RunningStream job = choice.apply(
                                job(folder, JsonLines.in(folder.resolve("in")), Input::neverLeftOut, store))
                        .start()) {
            Await.until(() -> job.progress().eventTime().isPresent());
            job.pause();
        }
    }

    /// Writes the fixture of a job whose checkpoint names other defaults than those of its release.
    static final class Chosen {
        private Chosen() {}

        public static void main(String[] arguments) throws Exception {
            storePaused(Path.of(arguments[0]), job -> job.defaults(StreamDefaults.SECOND_RELEASE));
        }
    }

    private static void write(Path folder, String name, int user, int second) throws IOException {
        Path file = folder.resolve("in").resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "{\"page\":\"/\",\"user\":" + user + ",\"at\":\"" + NOON.plusSeconds(second) + "\"}\n");
    }

    private static StreamJob job(
            Path folder, FileSource<View> files, UnaryOperator<Input<View>> rules, CheckpointStore store) {
        return StreamJob.of((in, out) -> rules.apply(in.events("in", View.class, files))
                        .timedBy(View::at, Duration.ZERO)
                        .keyBy(String.class, View::page)
                        .window(Windows.sliding(Duration.ofSeconds(2), Duration.ofSeconds(1)))
                        .sum("users", View::user)
                        .filter(sum -> sum.window().start().equals(NOON))
                        .map(Total.class, sum -> new Total(sum.value()))
                        .to(out.sink("out", FileSink.into(folder.resolve("out")))))
                .workers(1)
                .atLeastOnce(store, Duration.ofHours(1));
    }

    @ParameterizedTest
    @MethodSource(Releases.ALL)
    void aJobKeepsItsDefaultsBeyondItsNextCheckpoint(String release) throws Exception {
        assertEquals(
                release.equals("cf31f80") ? OF_SECOND_RELEASE : CURRENT, finish(release, job -> job, files -> files));
    }

    static List<Path> chosen() throws IOException {
        return Fixtures.named("stream-chosen-defaults.zip");
    }

    @ParameterizedTest
    @MethodSource("chosen")
    void aJobKeepsTheDefaultsThatItsUserChose(Path fixture) throws Exception {
        Fixtures.unpack(fixture, folder);

        assertEquals(OF_SECOND_RELEASE, finish(job -> job, files -> files));
    }

    @Test
    void aJobOfTheSecondReleaseCanTakeTheCurrentDefaults() throws Exception {
        assertEquals(CURRENT, finish("cf31f80", job -> job.defaults(StreamDefaults.CURRENT), files -> files));
    }

    @Test
    void aLaterJobCanTakeThoseOfTheSecondRelease() throws Exception {
        assertEquals(
                OF_SECOND_RELEASE,
                finish("bdb0278", job -> job.defaults(StreamDefaults.SECOND_RELEASE), files -> files));
    }

    @Test
    void theOptionsOfASourceOverrideTheDefaults() throws Exception {
        assertEquals(
                "{\"users\":1021}",
                finish("bdb0278", job -> job, files -> files.subfolders(false).readCopies(true)));
    }

    @Test
    void theClockOfTheSecondReleaseClosesTheWindowsOfOldEvents() throws Exception {
        Releases.unpack("cf31f80", "stream-defaults.zip", folder);
        try (CheckpointStore store = FileCheckpointStore.open(folder.resolve("store"));
                RunningStream _ = job(
                                folder, JsonLines.in(folder.resolve("in")), in -> in.leftOutAfter(Duration.ZERO), store)
                        .start()) {
            Await.until(() -> Releases.published(folder.resolve("out")).equals(List.of("{\"users\":1,\"twice\":2}")));
        }
    }

    /// Lets today's code make a checkpoint, and then continues from that with the files on which releases differ.
    private String finish(String release, UnaryOperator<StreamJob> choice, UnaryOperator<FileSource<View>> options)
            throws Exception {
        Releases.unpack(release, "stream-defaults.zip", folder);
        return finish(choice, options);
    }

    private String finish(UnaryOperator<StreamJob> choice, UnaryOperator<FileSource<View>> options) throws Exception {
        FileSource<View> files = options.apply(JsonLines.in(folder.resolve("in")));
        try (CheckpointStore store = FileCheckpointStore.open(folder.resolve("store"))) {
            write(folder, "a.jsonl", 10, 1);
            try (RunningStream job =
                    choice.apply(job(folder, files, Input::neverLeftOut, store)).start()) {
                Await.until(() -> job.progress().events() == 2);
                job.pause();
            }
            write(folder, "a (1).jsonl", 10, 1);
            write(folder, "state=done/b.jsonl", 100, 1);
            write(folder, "late.jsonl", 1000, 0);
            try (RunningStream job =
                    job(folder, files.once(), Input::neverLeftOut, store).start()) {
                job.join();
            }
        }
        return String.join("\n", Releases.published(folder.resolve("out")));
    }
}
