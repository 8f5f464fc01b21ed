package dev.hypha.storage.s3.internal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.checkpoint.FileCheckpointStore;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.storage.s3.S3Storage;
import dev.hypha.stream.RunningStream;
import dev.hypha.stream.StreamJob;
import dev.hypha.stream.Windows;
import dev.hypha.stream.connect.TextLines;
import dev.hypha.stream.internal.state.Archive;
import dev.hypha.stream.spi.Sink;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.Fixtures;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A job on a bucket keeps the rule with which it has begun. Those of the fourth release follow the clock 30 s after
/// the last upload, and later ones after a day.
@Tag("process")
@Timeout(300)
class ReleasedUploadPauseTest {
    private static final String FOURTH = "c18b575";
    private static final ObjectPath TOP = new ObjectPath("hypha", "released-pause");

    /// A job that was paused between uploads, and one with a single object that was paused after a silence.
    private static final String BUSY = "busy";

    private static final String SILENT = "silent";

    @TempDir
    Path folder;

    /// Writes the checkpoints of both jobs into a folder.
    public static void main(String[] arguments) throws Exception {
        S3Storage.configure(Server.settings());
        try (CheckpointStore store = FileCheckpointStore.open(Path.of(arguments[0]))) {
            for (int each = 0; each < 20; each++) {
                upload(BUSY, "k" + each);
            }
            try (RunningStream job = start(BUSY, store)) {
                Await.until(() -> job.progress().events() == 20);
                job.pause();
            }
            Instant uploaded = upload(SILENT, "k");
            try (RunningStream job = start(SILENT, store)) {
                var _ = followsTheClock(job, uploaded);
                job.pause();
            }
        }
    }

    /// Writes a job that the fourth release has begun, and a later one has continued. Only its stored rule tells it
    /// from a new job.
    static final class Continued {
        private Continued() {}

        public static void main(String[] arguments) throws Exception {
            S3Storage.configure(Server.settings());
            Path folder = Path.of(arguments[0]);
            Fixtures.unpack(Path.of("src/test/resources/released", FOURTH, "upload-pause.zip"), folder);
            try (CheckpointStore store = FileCheckpointStore.open(folder)) {
                continueWithANewObject(BUSY, store);
            }
        }
    }

    /// A new object takes away the traces of the fourth release.
    private static void continueWithANewObject(String name, CheckpointStore store) throws Exception {
        try (RunningStream job = start(name, store)) {
            long before = Await.value(job::progress, seen -> seen.rounds() > 0).events();
            upload(name, "new " + System.nanoTime());
            Await.until(() -> job.progress().events() > before);
            job.pause();
        }
    }

    private static Instant upload(String job, String key) throws IOException {
        Instant now = Instant.now();
        Server.put(TOP.resolve(job + "/" + key), now + "\n");
        return now;
    }

    private static RunningStream start(String name, CheckpointStore store) {
        Sink<Object> nowhere = _ -> _ -> {};
        return StreamJob.of((in, out) -> in.events(
                                "in",
                                String.class,
                                TextLines.inBucket(TOP + "/" + name).listedEvery(ofMillis(200)))
                        .timedBy(Instant::parse, ofSeconds(1))
                        .keyBy(String.class, _ -> "all")
                        .window(Windows.tumbling(ofSeconds(1)))
                        .count("lines")
                        .to(out.sink("out")))
                .sink("out", nowhere)
                .named(name)
                .workers(1)
                .atLeastOnce(store, ofHours(1))
                .start();
    }

    /// Waits until event time has passed the last upload, or the job says that it waits for the next one.
    private static boolean followsTheClock(RunningStream job, Instant uploaded) {
        var progress = Await.value(
                job::progress,
                seen -> seen.eventTime().filter(uploaded::isBefore).isPresent()
                        || seen.explanation().toString().contains("the next upload"));
        return progress.eventTime().orElseThrow().isAfter(uploaded);
    }

    @BeforeEach
    void connect() {
        S3Storage.configure(Server.settings());
    }

    static List<Path> fixtures() throws IOException {
        return Fixtures.named("upload-pause.zip");
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void aJobKeepsItsRuleBeyondItsNextCheckpoints(Path fixture) throws Exception {
        Fixtures.unpack(fixture, folder);
        try (CheckpointStore store = FileCheckpointStore.open(folder)) {
            for (String name : List.of(BUSY, SILENT, BUSY, SILENT)) {
                continueWithANewObject(name, store);
                assertEquals(
                        List.of(fixture.getParent().endsWith(FOURTH) ? "NONE" : "DAY"), storedRules(store, name), name);
            }
        }
    }

    static List<Path> continued() throws IOException {
        return Fixtures.named("upload-pause-continued.zip");
    }

    @ParameterizedTest
    @MethodSource("continued")
    void theRuleThatAReleaseHasStoredIsKept(Path fixture) throws Exception {
        Fixtures.unpack(fixture, folder);
        try (CheckpointStore store = FileCheckpointStore.open(folder)) {
            assertEquals(List.of("NONE"), storedRules(store, BUSY));
            continueWithANewObject(BUSY, store);
            assertEquals(List.of("NONE"), storedRules(store, BUSY));
        }
    }

    @Test
    void aNewJobWaitsForADay() throws Exception {
        upload("new", "k");
        try (CheckpointStore store = FileCheckpointStore.open(folder)) {
            try (RunningStream job = start("new", store)) {
                Await.until(() -> job.progress().events() == 1);
                job.pause();
            }
            assertEquals(List.of("DAY"), storedRules(store, "new"));
        }
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    @Tag("long")
    void onlyAJobOfTheFourthReleaseFollowsTheClockSoon(Path fixture) throws Exception {
        Fixtures.unpack(fixture, folder);
        Instant uploaded = upload(BUSY, "last " + System.nanoTime());
        try (CheckpointStore store = FileCheckpointStore.open(folder);
                RunningStream job = start(BUSY, store)) {
            assertEquals(fixture.getParent().endsWith(FOURTH), followsTheClock(job, uploaded));
        }
    }

    /// The rule is stored as the name of a partition, with two numbers that are 0.
    private static List<String> storedRules(CheckpointStore store, String job) {
        Archive archive = Archive.ofJob(store, job);
        return archive.load(archive.numbers().getFirst()).shares().stream()
                .flatMap(share -> share.positions().stream())
                .map(chunk -> new String(archive.read(chunk), ISO_8859_1))
                .flatMap(bytes ->
                        Stream.of("NONE", "DAY").filter(rule -> bytes.contains("\0upload pause " + rule + "\0\0")))
                .toList();
    }
}
