package dev.hypha.stream;

import static dev.hypha.stream.Bags.assertSameBag;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.checkpoint.FileCheckpointStore;
import dev.hypha.testkit.coordination.Eventually;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A job continues from the checkpoint and the savepoint of a release, which has read half of its files. In the end it
/// has the results that the release got without a break.
@Timeout(120)
class ReleasedStateTest {
    private static final int HALF = 80;
    private static final int ALL = 160;

    @TempDir
    Path folder;

    /// Writes the fixture into a folder. Two pauses give each worker a full copy of its state, and a log of changes.
    public static void main(String[] arguments) throws Exception {
        Path folder = Path.of(arguments[0]);
        try (CheckpointStore store = FileCheckpointStore.open(folder.resolve("store"))) {
            long lines = EveryOperator.append(folder, 0, HALF - 4);
            try (RunningStream job = job(folder, true, store).workers(2).start()) {
                pauseAfter(lines, job);
                job.resume();
                pauseAfter(lines + EveryOperator.append(folder, HALF - 4, HALF), job);
                job.savepoint("half");
            }
        }
        Path unbroken = Files.createTempDirectory(Path.of("target"), "unbroken");
        EveryOperator.append(unbroken, 0, ALL);
        try (RunningStream job =
                StreamJob.of(new EveryOperator(unbroken, false)).start()) {
            job.join();
        }
        Files.write(
                folder.resolve("expected.txt"),
                Releases.published(unbroken.resolve("results")).stream()
                        .sorted()
                        .toList());
    }

    private static void pauseAfter(long events, RunningStream job) throws Exception {
        Eventually.await(job::progress, progress -> progress.events() == events);
        job.pause();
    }

    private static StreamJob job(Path folder, boolean follows, CheckpointStore store) {
        return StreamJob.of(new EveryOperator(folder, follows)).named("every").exactlyOnce(store, Duration.ofHours(1));
    }

    @ParameterizedTest
    @MethodSource(Releases.ALL)
    void eachOperatorAndFileContinuesFromACheckpoint(String release) throws Exception {
        finish(release, job -> job.workers(3));
    }

    @ParameterizedTest
    @MethodSource(Releases.ALL)
    void anotherJobStartsFromASavepoint(String release) throws Exception {
        finish(release, job -> job.named("other").from("half"));
    }

    private void finish(String release, UnaryOperator<StreamJob> how) throws Exception {
        Releases.unpack(release, "stream-state.zip", folder);
        List<String> expected = Files.readAllLines(folder.resolve("expected.txt"));
        int before = Releases.published(folder.resolve("results")).size();
        assertTrue(before > 0 && before < expected.size() / 2, "the fixture has " + before + " results");
        EveryOperator.append(folder, HALF, ALL);
        try (CheckpointStore store = FileCheckpointStore.open(folder.resolve("store"))) {
            StreamJob job = how.apply(job(folder, false, store));
            assertEquals(
                    List.of(StreamPreview.Verdict.FITS),
                    job.dryRun().states().stream()
                            .map(StreamPreview.State::verdict)
                            .distinct()
                            .toList());
            try (RunningStream running = job.start()) {
                running.join();
            }
        }
        assertSameBag(expected, Releases.published(folder.resolve("results")), release);
    }
}
