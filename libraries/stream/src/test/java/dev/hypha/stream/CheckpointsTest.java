package dev.hypha.stream;

import static dev.hypha.stream.Bags.assertSameBag;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.checkpoint.CheckpointKey;
import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.checkpoint.FileCheckpointStore;
import dev.hypha.stream.connect.Generator;
import dev.hypha.stream.internal.data.Json;
import dev.hypha.stream.internal.simulation.MemorySink;
import dev.hypha.stream.internal.simulation.MemorySource;
import dev.hypha.stream.internal.state.Archive;
import dev.hypha.stream.internal.state.Checkpoint;
import dev.hypha.testkit.HookedStore;
import dev.hypha.testkit.coordination.Eventually;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Jobs on threads, whose checkpoints are in files.
@Timeout(120)
class CheckpointsTest {
    /// Passes on each number the first time.
    private static final StreamProgram FIRSTS = (in, out) -> in.events("in", Long.class)
            .keyBy(Long.class, number -> number)
            .process("seen", Boolean.class, Long.class, (number, context) -> {
                if (context.state().isEmpty()) {
                    context.update(true);
                    context.emit(number);
                }
            })
            .to(out.sink("out"));

    private final MemorySource source = new MemorySource(new Random(1));
    private final MemorySink sink = new MemorySink();

    @TempDir
    Path folder;

    private CheckpointStore store;
    private Archive archive;

    @BeforeEach
    void open() {
        store = FileCheckpointStore.open(folder);
        archive = Archive.ofJob(store, "stream");
    }

    @AfterEach
    void close() {
        store.close();
    }

    private StreamJob job() {
        return StreamJob.of(FIRSTS)
                .source("in", source)
                .sink("out", sink)
                .workers(2)
                .exactlyOnce(store, Duration.ofHours(1));
    }

    /// Sends numbers, and pauses when the job has read them.
    private void feed(RunningStream job, long from, long to) throws Exception {
        long before = Eventually.await(job::progress, it -> it.workers() > 0).events();
        LongStream.range(from, to).forEach(number -> source.send(0, number));
        job.resume();
        Eventually.await(job::progress, it -> it.events() == before + to - from);
        job.pause();
    }

    private void assertPublished(long to) {
        assertSameBag(LongStream.range(0, to).boxed().toList(), sink.received(), "");
    }

    @Test
    void aStoppedJobPublishesAndContinuesWithAnyNumberOfWorkers() throws Exception {
        long to = 0;
        for (int workers : List.of(2, 3, 1)) {
            to += 100;
            try (RunningStream job = job().workers(workers).start()) {
                long expected = Eventually.await(job::progress, it -> it.workers() == workers)
                                .events()
                        + to;
                LongStream.range(0, to).forEach(number -> source.send(0, number));
                Eventually.await(job::progress, it -> it.events() == expected);
                assertPublished(to - 100);
            }
            assertPublished(to);
        }
        assertEquals(2, archive.numbers().size());
    }

    @Test
    void aSmallChangeOfLargeStateStoresLittle() throws Exception {
        try (RunningStream job = job().start()) {
            feed(job, 0, 20_000);
            long before = job.progress().checkpoint();
            feed(job, 20_000, 20_010);
            var bytes = archive.load(job.progress().checkpoint())
                    .chunks()
                    .collect(Collectors.partitioningBy(
                            chunk -> chunk.number() > before, Collectors.summingInt(Checkpoint.Chunk::bytes)));
            assertTrue(bytes.get(true) < 500 && bytes.get(false) > 200_000, bytes.toString());
        }
        try (RunningStream job = job().workers(3).start()) {
            feed(job, 0, 20_020);
        }
        assertPublished(20_020);
    }

    /// Leaves the store as after a crash right after the publication of checkpoint 3.
    private void publishAndCrash() throws Exception {
        CheckpointStore full = HookedStore.around(store, (step, arguments) -> {
            if (step.equals("create") && ((CheckpointKey) arguments.getFirst()).number() == 4) {
                throw new CheckpointException(CheckpointException.Kind.FULL, "the disk is full");
            }
        });
        try (RunningStream job = job().exactlyOnce(full, Duration.ofHours(1)).start()) {
            feed(job, 0, 10);
            assertHas(assertThrows(StreamException.class, () -> feed(job, 10, 20)), "the disk is full");
        }
        assertPublished(20);
        source.endAll();
    }

    @Test
    void resultsThatWerePublishedBeforeACrashAreNotRepeated() throws Exception {
        publishAndCrash();
        job().workers(1).start().join();
        assertPublished(20);
    }

    @ParameterizedTest
    @ValueSource(strings = {"manifest", "chunk", "missing manifest"})
    void aDamagedNewestCheckpointNeedsConsent(String damage) throws Exception {
        publishAndCrash();
        CheckpointKey manifest = new CheckpointKey(archive.scope(), 3, "manifest");
        switch (damage) {
            case "manifest" -> store.save(manifest, UTF_8.encode("{\"version\": 1, "));
            case "chunk" -> {
                String part = archive.load(3)
                        .chunks()
                        .filter(chunk -> chunk.number() == 3)
                        .findFirst()
                        .orElseThrow()
                        .part();
                try (Stream<Path> files = Files.walk(folder)) {
                    Path file = files.filter(each -> each.toString().contains(part)
                                    && folder.relativize(each)
                                            .toString()
                                            .replace(part, "")
                                            .contains("3"))
                            .findAny()
                            .orElseThrow();
                    byte[] bytes = Files.readAllBytes(file);
                    bytes[bytes.length / 2] ^= 1;
                    Files.write(file, bytes);
                }
            }
            default -> store.delete(List.of(manifest));
        }
        StreamException refusal = assertThrows(
                StreamException.class,
                () -> job().acceptDuplicatesFrom(1).start().join());
        assertEquals(StreamException.Kind.CHECKPOINT, refusal.kind());
        assertHas(refusal, "--accept-duplicates 2");
        assertPublished(20);

        job().acceptDuplicatesFrom(2).start().join();
        assertSameBag(
                LongStream.concat(LongStream.range(0, 20), LongStream.range(10, 20))
                        .boxed()
                        .toList(),
                sink.received(),
                "");
    }

    @Test
    void atLeastOncePassesOverADamagedCheckpoint() throws Exception {
        publishAndCrash();
        store.save(new CheckpointKey(archive.scope(), 3, "manifest"), UTF_8.encode("?"));
        job().atLeastOnce(store, Duration.ofHours(1)).start().join();
        assertEquals(30, sink.received().size());
    }

    @Test
    void aSavepointOutlivesItsCheckpointAndNeedsConsentForTheSameSink() throws Exception {
        try (RunningStream job = job().start()) {
            feed(job, 0, 10);
            assertEquals(2, job.savepoint("before"));
            assertHas(assertThrows(StreamException.class, () -> job.savepoint("before")), "exists");
            feed(job, 0, 12);
        }
        source.endAll();
        assertHas(assertThrows(StreamException.class, () -> job().from("befor").dryRun()), "it has [before]");
        assertHas(
                assertThrows(
                        StreamException.class,
                        () -> job().from("before").start().join()),
                "already has the results of checkpoint 3");
        MemorySink other = new MemorySink();
        for (int run = 0; run < 2; run++) {
            job().named("copy").from("before").sink("out", other).start().join();
            assertSameBag(List.of(10L, 11L), other.received(), "");
        }
    }

    @Test
    void twoDriversOfOneJobPublishEachResultOnce() throws Exception {
        StreamJob job = job().source(
                        "in", Generator.of(number -> number).limit(2000).perSecond(2000))
                .exactlyOnce(store, Duration.ofMillis(20));
        try (RunningStream first = job.start();
                RunningStream second = job.workers(3).start()) {
            assertTrue(first.join().recoveries() + second.join().recoveries() > 0);
        }
        assertPublished(2000);
    }

    @Test
    void aJobWaitsForItsStore() throws Exception {
        AtomicBoolean isDown = new AtomicBoolean();
        CheckpointStore flaky = HookedStore.around(store, (_, _) -> {
            if (isDown.get()) {
                throw new CheckpointException(CheckpointException.Kind.UNAVAILABLE, "down");
            }
        });
        try (RunningStream job = job().exactlyOnce(flaky, Duration.ofMillis(20)).start()) {
            feed(job, 0, 10);
            isDown.set(true);
            job.resume();
            Eventually.await(
                    job::progress, it -> it.explanation().toString().contains("the checkpoint store is not available"));
            isDown.set(false);
            feed(job, 0, 20);
        }
        assertPublished(20);
    }

    @Test
    void roundsContinueBeyondThirtyTwoBits() throws Exception {
        publishAndCrash();
        store.save(
                new CheckpointKey(archive.scope(), 3, "manifest"),
                UTF_8.encode(
                        Json.write(archive.load(3)).replaceFirst("\"round\":\\d+", "\"round\":" + Integer.MAX_VALUE)));
        assertTrue(job().start().join().rounds() > Integer.MAX_VALUE);
    }
}
