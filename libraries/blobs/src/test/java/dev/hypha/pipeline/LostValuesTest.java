package dev.hypha.pipeline;

import static dev.hypha.pipeline.Steps.numbersOf;
import static dev.hypha.pipeline.Steps.upTo;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.DataFile;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Workers die while a job runs.
@Tag("large")
class LostValuesTest {
    private static final int SIZE = PipelineContract.SIZE;

    @TempDir
    Path folder;

    private PipelineCluster cluster;
    private Pipeline pipeline;

    @BeforeEach
    void start() {
        Steps.reset();
        cluster = PipelineCluster.start(3, folder, "");
        pipeline = cluster.pipeline();
    }

    @AfterEach
    void stop() {
        pipeline.close();
        cluster.close();
    }

    private List<Kept<long[]>> load(int parts) throws InterruptedException {
        return pipeline.map(upTo(parts), part -> StepsCalls.load(part, SIZE));
    }

    /// Kills workers within one run of a function; without a name, its own.
    private void killAt(String function, int run, String... workers) {
        AtomicInteger runs = new AtomicInteger();
        Steps.watch((name, node) -> {
            if (name.equals(function) && runs.incrementAndGet() == run) {
                Thread.ofPlatform()
                        .start(() -> (workers.length == 0 ? Stream.of(node.name()) : Stream.of(workers))
                                .forEach(cluster.nodes()::kill))
                        .join();
            }
        });
    }

    private void replaceAll() {
        cluster.nodes().workers().forEach(cluster::replace);
    }

    @Test
    void aCallWithoutAPolicyRunsAgainAfterItsWorkerIsLost() throws Exception {
        killAt("square", 5);

        assertEquals(2470, pipeline.reduce(upTo(20), StepsCalls::square, Long::sum));
    }

    @Test
    void onlyLostValuesAreMadeAgainAlthoughTheFunctionCatchesTheLoss() throws Exception {
        List<Kept<long[]>> parts = load(9);
        killAt("sumOrZero", 1);

        assertEquals(PipelineContract.sumOf(9), pipeline.reduce(parts, StepsCalls::sumOrZero, Long::sum));
        assertEquals(9 + 3, Steps.runs("load"));
    }

    @Test
    void aValueIsMadeAgainFromReleasedInputsAndFromItsArgumentsAsTheyWere() throws Exception {
        List<Kept<long[]>> parts = load(3);
        long[] by = {5};
        List<Steps.Halves> halves = pipeline.map(
                pipeline.map(parts, part -> StepsCalls.shift(part, by)).subList(0, 1), StepsCalls::halve);
        by[0] = 6;
        pipeline.release(parts);

        replaceAll();

        long[] shifted = LongStream.of(numbersOf(0, SIZE)).map(each -> each + 5).toArray();
        assertArrayEquals(
                Steps.withRest(shifted, 1),
                pipeline.get(halves.getFirst().others().get("odd")));
        assertArrayEquals(
                Steps.withRest(shifted, 0), pipeline.get(halves.getFirst().even()));
        assertEquals(2, Steps.runs("halve"));
    }

    @Test
    void aValueWhoseInputIsGoneNamesItsCall() throws Exception {
        Path file = Files.writeString(folder.resolve("text"), "once");
        Kept<String> text =
                pipeline.map(List.of(DataFile.of(file)), StepsCalls::read).getFirst();
        Files.delete(file);

        replaceAll();

        assertHas(
                assertThrows(PipelineException.class, () -> pipeline.get(text)),
                "HYP-PIPE-003",
                "read [input 1: file=",
                "cannot be made again",
                file.toString());
    }

    @Test
    void aLateLossRepeatsOnlyTheLastRounds() throws Exception {
        List<Kept<long[]>> parts = load(3);
        for (int round = 0; round < 100; round++) {
            List<Kept<long[]>> before = parts;
            parts = pipeline.map(before, part -> StepsCalls.shift(part, new long[] {1}));
            pipeline.release(before);
        }

        cluster.replace("node-1");

        assertEquals(PipelineContract.sumOf(3) + 300 * SIZE, pipeline.reduce(parts, StepsCalls::sum, Long::sum));
        assertEquals(3, Steps.runs("load"));
        assertTrue(Steps.runs("shift") <= 300 + SecondCopies.DEPTH_MAX, () -> Steps.runs("shift") + " runs");
    }

    @Test
    void aLoopOfShufflesSurvivesALateLoss() throws Exception {
        List<Bucket<Long>> buckets = pipeline.shuffle(load(3), part -> StepsCalls.byRemainder(part, 3));
        for (int round = 0; round < 20; round++) {
            List<Bucket<Long>> before = buckets;
            buckets = pipeline.shuffle(before, bucket -> StepsCalls.rotate(bucket, 3));
            pipeline.release(before);
        }

        cluster.replace("node-1");

        assertEquals(
                PipelineContract.sumOf(3) + 60 * SIZE,
                pipeline.reduce(pipeline.map(buckets, StepsCalls::collect), StepsCalls::sum, Long::sum));
        assertEquals(3, Steps.runs("byRemainder"));
    }

    @Test
    void aValueThatIsKeptTwiceSurvivesOneLossAfterAnotherButNotThatOfAll() throws Exception {
        List<Kept<long[]>> samples = pipeline.map(List.of(SIZE, SIZE, SIZE), StepsCalls::draw);
        List<Long> sums = pipeline.map(samples, StepsCalls::sum);

        for (String worker : cluster.nodes().workers()) {
            cluster.replace(worker);
            cluster.nodes().awaitConnected();
            assertEquals(sums, pipeline.map(samples, StepsCalls::sum));
        }
        replaceAll();

        assertHas(
                assertThrows(PipelineException.class, () -> pipeline.map(samples, StepsCalls::sum)),
                "HYP-PIPE-003",
                "Steps.draw",
                "Kept.twice");
        assertEquals(3, Steps.runs("draw"));
    }

    @Test
    void theGoodResultsOfAFailedBatchHaveTheirSecondCopies() throws Exception {
        List<Kept<long[]>> samples = new ArrayList<>();
        assertThrows(
                PipelineException.class,
                () -> pipeline.forEach(List.of(SIZE, SIZE, SIZE, -1), StepsCalls::draw, (_, it) -> samples.add(it)));
        long first = pipeline.get(samples.getFirst())[0];

        cluster.replace("node-1");

        assertEquals(first, pipeline.get(samples.getFirst())[0]);
    }

    @Test
    void aCallThatKillsEachOfItsWorkersIsGivenUp() throws Exception {
        List<Kept<long[]>> parts = load(1);
        Steps.watch((function, node) -> {
            if (function.equals("sum")) {
                Thread.ofPlatform().start(() -> cluster.replace(node.name())).join();
            }
        });

        PipelineException thrown = assertThrows(PipelineException.class, () -> pipeline.map(parts, StepsCalls::sum));

        assertHas(thrown, "lost", "Steps.sum");
        assertEquals(parts.getFirst(), thrown.failedInputs().getFirst().input());
    }

    @Test
    void aShuffleSurvivesTheLossOfAWriterAndThenOfAReader() throws Exception {
        long expected = upTo(9).stream()
                .flatMap(part -> Steps.linesOf(part, 500))
                .distinct()
                .count();
        killAt("split", 5);
        List<Bucket<String>> buckets = pipeline.shuffle(upTo(9), part -> StepsCalls.split(part, 500, 8));
        killAt("distinct", 4);

        assertEquals(expected, pipeline.reduce(buckets, StepsCalls::distinct, Long::sum));
    }

    @Test
    void eachLineCountsOnceAlthoughLostBucketsComeOutDifferently() throws Exception {
        List<Bucket<String>> buckets = pipeline.shuffle(upTo(9), part -> StepsCalls.splitAtRandom(part, 500, 12));
        killAt("lines", 8, "node-1", "node-2");
        List<String> read = new ArrayList<>();

        pipeline.forEach(buckets, StepsCalls::lines, (_, lines) -> read.addAll(lines));

        assertEquals(
                upTo(9).stream()
                        .flatMap(part -> Steps.linesOf(part, 500))
                        .sorted()
                        .toList(),
                read.stream().sorted().toList());
    }

    @Test
    void bucketsThatDifferAfterAStepHasReadThemEndTheJob() throws Exception {
        List<Bucket<String>> buckets = pipeline.shuffle(upTo(3), part -> StepsCalls.splitAtRandom(part, 500, 4));
        var _ = pipeline.map(buckets.subList(0, 2), StepsCalls::lines);

        replaceAll();

        assertHas(
                assertThrows(PipelineException.class, () -> pipeline.map(buckets.subList(2, 4), StepsCalls::lines)),
                "HYP-PIPE-003",
                "Steps.splitAtRandom",
                "has now made other ones");
    }

    @Test
    void damagedAndDeletedFilesCountAsLost() throws Exception {
        List<Bucket<String>> buckets = pipeline.shuffle(
                upTo(2), part -> StepsCalls.split(part, 500, 2).on(Placement.onNode(new NodeId("node-1"))));
        List<List<String>> before = pipeline.map(buckets, StepsCalls::lines);
        List<Path> files = cluster.files("node-1");
        byte[] bytes = Files.readAllBytes(files.getFirst());
        bytes[bytes.length / 2] ^= 1;

        Files.write(files.getFirst(), bytes);
        Files.delete(files.getLast());

        assertEquals(before, pipeline.map(buckets, StepsCalls::lines));
        assertEquals(4, Steps.runs("split"));
    }
}
