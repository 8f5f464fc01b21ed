package dev.hypha.pipeline;

import static dev.hypha.pipeline.Steps.numbersOf;
import static dev.hypha.pipeline.Steps.upTo;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.DataFile;
import dev.hypha.DistributedRuntime;
import dev.hypha.InputOutcome;
import dev.hypha.RetryPolicy;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a pipeline does while no worker is lost, in one JVM and in a cluster.
abstract class PipelineContract {
    static final int SIZE = 100;

    @TempDir
    Path folder;

    Pipeline pipeline;

    abstract DistributedRuntime runtime();

    /// The nodes that keep values.
    abstract List<DistributedRuntime> workers();

    @BeforeEach
    void open() {
        Steps.reset();
        pipeline = Pipeline.on(runtime());
    }

    @AfterEach
    void closeAndFindNothingLeft() {
        pipeline.close();
        Await.value(this::storedBytes, bytes -> bytes == 0);
    }

    long storedBytes() {
        return PipelineCluster.sum(workers(), "heap") + PipelineCluster.sum(workers(), "disk");
    }

    List<Kept<long[]>> load(int parts) throws InterruptedException {
        return pipeline.map(upTo(parts), part -> StepsCalls.load(part, SIZE));
    }

    static long sumOf(int parts) {
        return upTo(parts).stream()
                .flatMapToLong(part -> LongStream.of(numbersOf(part, SIZE)))
                .sum();
    }

    // ---- batches

    @Test
    void resultsComeInTheOrderOfTheInputsAlthoughTheFirstEndsLast() throws Exception {
        Steps.watch((function, _) -> {
            if (function.equals("square 0")) {
                Await.until(() -> Steps.runs("square") >= 3);
            }
        });

        assertEquals(List.of(0L, 1L, 4L), pipeline.map(upTo(3), StepsCalls::square));
        assertEquals(-14L, pipeline.reduce(upTo(4), StepsCalls::square, (sum, next) -> sum - next));
    }

    @Test
    void noInputsGiveNoResults() throws Exception {
        assertEquals(List.of(), pipeline.map(upTo(0), StepsCalls::square));
        assertEquals(List.of(), pipeline.shuffle(upTo(0), part -> StepsCalls.split(part, 1, 1)));
        assertThrows(NoSuchElementException.class, () -> pipeline.reduce(upTo(0), StepsCalls::square, Long::sum));
    }

    @Test
    void aFailureEndsEndlessInputsAndNamesItsInput() throws Exception {
        Iterable<Integer> inputs =
                () -> Stream.iterate(1, each -> each == 1 ? -3 : 7).iterator();

        PipelineException thrown =
                assertThrows(PipelineException.class, () -> pipeline.map(inputs, StepsCalls::square));

        assertHas(thrown, "HYP-PIPE-006", "square [input 2: number=-3]", "no negative numbers");
        assertEquals(-3, thrown.failedInputs().getFirst().input());
        assertInstanceOf(CallFailedException.class, thrown.getCause());
        assertEquals(1, Steps.runs("square -3"));
        assertEquals(List.of(4L), pipeline.map(List.of(2), StepsCalls::square));
    }

    @Test
    void aCallKeepsItsOwnRetries() {
        assertThrows(
                PipelineException.class,
                () -> pipeline.map(List.of(-1), each -> StepsCalls.square(each).retrying(RetryPolicy.upTo(2))));

        assertEquals(2, Steps.runs("square"));
    }

    @Test
    void forEachGoesOnAfterFailuresAndNamesThemAtTheEnd() {
        List<String> seen = new ArrayList<>();

        PipelineException thrown = assertThrows(
                PipelineException.class,
                () -> pipeline.forEach(
                        List.of(1, -2, 3, -4, 5),
                        StepsCalls::square,
                        (input, result) -> seen.add(input + "=" + result)));

        assertEquals(List.of("1=1", "3=9", "5=25"), seen);
        assertHas(thrown, "2 of 5 inputs have failed (input 2: number=-2; input 4: number=-4)");
        assertEquals(
                List.of(-2, -4),
                thrown.failedInputs().stream().map(InputOutcome::input).toList());
    }

    @Test
    void anExceptionOfTheHandlerCancelsTheRest() {
        Steps.watch((function, _) -> {
            if (function.equals("square 1")) {
                new CountDownLatch(1).await();
            }
        });

        assertThrows(
                IOException.class,
                () -> pipeline.forEach(upTo(2), StepsCalls::square, (_, _) -> {
                    throw new IOException("the disk is full");
                }));
    }

    @Test
    void anInterruptOrACloseEndsAStep() throws Exception {
        Thread caller = Thread.currentThread();
        Steps.watch((function, _) -> {
            if (function.equals("square 0")) {
                caller.interrupt();
            } else if (function.equals("square 1")) {
                Thread.startVirtualThread(pipeline::close);
            }
            if (!function.equals("square")) {
                new CountDownLatch(1).await();
            }
        });

        assertThrows(InterruptedException.class, () -> pipeline.map(List.of(0), StepsCalls::square));
        assertFalse(Thread.interrupted());
        assertThrows(PipelineException.class, () -> pipeline.map(List.of(1), StepsCalls::square));
        assertThrows(IllegalStateException.class, () -> pipeline.map(List.of(2), StepsCalls::square));
    }

    @Test
    void aFunctionThatIsNotIdempotentIsRefused() {
        assertHas(
                assertThrows(IllegalArgumentException.class, () -> pipeline.map(upTo(1), StepsCalls::mail)),
                "mail is not idempotent",
                "idempotent = true");
    }

    @Test
    void aSecondRunCallsOnlyWhatHasNoResultAndAllThatKeepsValues() throws Exception {
        String log = folder.resolve("log").toString();
        for (int inputs : List.of(3, 5)) {
            try (Pipeline resuming = Pipeline.on(runtime()).remember(folder.resolve("results"))) {
                assertEquals(
                        -2,
                        resuming.map(upTo(inputs), each -> LoggedStepsCalls.negate(log, each))
                                .get(2));
                assertEquals(upTo(2500), resuming.mapInChunks(upTo(2500), some -> LoggedStepsCalls.echo(log, some)));
                assertEquals(
                        "kept",
                        resuming.get(resuming.map(List.of(log), LoggedStepsCalls::keep)
                                .getFirst()));
            }
        }

        assertEquals(
                Map.of("negate", 5L, "echo", 3L, "keep", 2L),
                Files.readAllLines(Path.of(log)).stream()
                        .collect(Collectors.groupingBy(line -> line, Collectors.counting())));
    }

    @Test
    void filesOfResultsLastUntilThePipelineIsClosed() throws Exception {
        DataFile quiet = DataFile.of(Files.writeString(folder.resolve("word"), "hey"));

        DataFile loud = pipeline.map(pipeline.map(List.of(quiet), StepsCalls::shout), StepsCalls::shout)
                .getFirst();

        Path path = loud.path();
        assertEquals("hey!!", Files.readString(path));
        assertEquals(
                "hey!!",
                pipeline.get(pipeline.map(List.of(loud), StepsCalls::read).getFirst()));
        pipeline.close();
        assertFalse(Files.exists(path));
    }

    @Test
    void chunksGiveTheResultsOfSingleCalls() throws Exception {
        List<Long> expected =
                upTo(30_000).stream().map(each -> (long) each * each).toList();

        assertEquals(expected, pipeline.mapInChunks(upTo(30_000), StepsCalls::squares));
        assertEquals(
                expected.stream().reduce((sum, next) -> 31 * sum + next).orElseThrow(),
                pipeline.reduceInChunks(upTo(30_000), StepsCalls::squares, (sum, next) -> 31 * sum + next));
        assertHas(
                assertThrows(PipelineException.class, () -> pipeline.mapInChunks(List.of(1, -1), StepsCalls::squares)),
                "has returned 1 results for a chunk of 2 inputs");
        assertHas(
                assertThrows(
                        PipelineException.class,
                        () -> pipeline.mapInChunks(Arrays.asList(1, null, 3), StepsCalls::squares)),
                "[inputs 1 to 3]");
    }

    // ---- kept objects

    @Test
    void aValueFeedsTwoStepsAndACallReadsTwoValues() throws Exception {
        List<Kept<long[]>> parts = load(4);

        List<Kept<long[]>> joined = pipeline.map(upTo(3), i -> StepsCalls.join(parts.get(i), parts.get(i + 1)));

        assertEquals(sumOf(4), pipeline.reduce(parts, StepsCalls::sum, Long::sum));
        assertArrayEquals(Steps.joined(numbersOf(2, SIZE), numbersOf(3, SIZE)), pipeline.get(joined.get(2)));
        assertEquals(4, Steps.runs("load"));
    }

    @Test
    void referencesMayLieInRecordsListsAndMapsAndBePassedOn() throws Exception {
        Steps.Halves halves = pipeline.map(load(1), StepsCalls::halve).getFirst();

        Kept<long[]> odd = pipeline.map(List.of(List.of(halves.others().get("odd"))), StepsCalls::passOn)
                .getFirst()
                .orElseThrow();

        assertArrayEquals(Steps.withRest(numbersOf(0, SIZE), 0), pipeline.get(halves.even()));
        assertArrayEquals(Steps.withRest(numbersOf(0, SIZE), 1), pipeline.get(odd));
    }

    @Test
    void aHandlerAndAFunctionMayRunStepsOfTheirOwn() throws Exception {
        List<Long> sums = new ArrayList<>();

        pipeline.forEach(
                upTo(20),
                part -> StepsCalls.load(part, SIZE),
                (_, part) -> sums.addAll(pipeline.map(List.of(part), it -> StepsCalls.sumOfShifts(it, 2))));

        assertEquals(
                2 * sumOf(20) + 20 * SIZE,
                sums.stream().mapToLong(Long::longValue).sum());
    }

    @Test
    void aReleasedValueEndsAndIsRefused() throws Exception {
        List<Kept<long[]>> parts = load(3);
        List<Bucket<String>> buckets = pipeline.shuffle(upTo(2), part -> StepsCalls.split(part, 10, 2));

        pipeline.release(parts);
        pipeline.release(buckets);

        Await.value(this::storedBytes, bytes -> bytes == 0);
        assertHas(
                assertThrows(IllegalStateException.class, () -> pipeline.map(parts, StepsCalls::sum)),
                "load [input 1: part=0 size=100] was released");
    }

    @Test
    void aHandlerCanReleaseEachResultBeforeTheStepEnds() throws Exception {
        pipeline.forEach(upTo(1), part -> StepsCalls.load(part, SIZE), (_, part) -> {
            pipeline.release(List.of(part));
            Await.value(this::storedBytes, bytes -> bytes == 0);
        });
    }

    @Test
    void aValueThatWasPassedOnOutlastsTheReleaseOfItsFirstReference() throws Exception {
        List<Kept<long[]>> parts = load(1);
        Kept<long[]> passed =
                pipeline.map(List.of(parts), StepsCalls::passOn).getFirst().orElseThrow();
        Map<String, Kept<long[]>> byName = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        byName.put("ODD", passed);

        pipeline.release(parts);

        assertEquals(List.of(sumOf(1)), pipeline.map(List.of(byName), StepsCalls::sumOfOdd));
        assertEquals(1, Steps.runs("load"));
    }

    @Test
    void aLoopWithinAHandlerEndsWhatItReleases() throws Exception {
        pipeline.forEach(upTo(1), StepsCalls::square, (_, _) -> {
            List<Bucket<String>> buckets = pipeline.shuffle(upTo(2), part -> StepsCalls.split(part, 10, 2));
            pipeline.release(buckets);
            Await.value(this::storedBytes, bytes -> bytes == 0);
        });
    }

    @Test
    void aFailedStepLeavesNoValues() {
        Function<Integer, Call<Kept<long[]>>> lastFails = part -> StepsCalls.load(part, part == 30 ? -1 : SIZE);

        assertThrows(PipelineException.class, () -> pipeline.map(upTo(31), lastFails));

        Await.value(this::storedBytes, bytes -> bytes == 0);
    }

    @Test
    @Tag("large")
    void aLongLoopNeedsNoMoreRoomThanAShortOne() throws Exception {
        int size = 500_000;
        List<Kept<long[]>> parts = pipeline.map(upTo(4), part -> StepsCalls.load(part, size));
        long round = storedBytes();
        long most = 0;

        for (int i = 0; i < Trial.size(40, 100); i++) {
            parts = pipeline.map(parts, part -> StepsCalls.shift(part, new long[] {1}));
            most = Math.max(most, storedBytes());
        }

        assertTrue(most < 14 * round, most + " bytes for rounds of " + round);
        assertEquals(numbersOf(0, 1)[0] + Trial.size(40, 100), pipeline.get(parts.getFirst())[0]);
    }

    @Test
    void wrongUsesOfAValueAreExplained() throws Exception {
        List<Kept<long[]>> parts = load(1);

        assertHas(assertThrows(IllegalStateException.class, parts.getFirst()::get), "pipeline.get(kept)");
        assertHas(
                assertThrows(PipelineException.class, () -> pipeline.map(parts, StepsCalls::keepAgain)),
                "change a copy");
        pipeline.close();
        try (Pipeline other = Pipeline.on(runtime())) {
            assertHas(
                    assertThrows(PipelineException.class, () -> other.map(parts, StepsCalls::sum)),
                    "no longer has the kept value",
                    "one open pipeline");
        }
    }

    // ---- buckets

    @Test
    void aBucketHasTheElementsOfItsKeysInTheOrderOfTheirCalls() throws Exception {
        List<String> all =
                upTo(5).stream().flatMap(part -> Steps.linesOf(part, 400)).toList();

        List<Bucket<String>> buckets = pipeline.shuffle(upTo(5), part -> StepsCalls.split(part, 400, 3));

        List<List<String>> read = pipeline.map(buckets, StepsCalls::lines);
        for (List<String> each : read) {
            assertTrue(each.size() > all.size() / 5);
            assertEquals(all.stream().filter(Set.copyOf(each)::contains).toList(), each);
        }
        assertEquals(all.stream().distinct().count(), pipeline.reduce(buckets, StepsCalls::distinct, Long::sum));
    }

    @Test
    void bucketsOfRangesSort() throws Exception {
        List<Kept<long[]>> parts = load(3);

        List<List<Long>> ranges =
                pipeline.map(pipeline.shuffle(parts, part -> StepsCalls.byRange(part, 500)), StepsCalls::sorted);

        assertEquals(
                upTo(3).stream()
                        .flatMap(part -> LongStream.of(numbersOf(part, SIZE)).boxed())
                        .sorted()
                        .toList(),
                ranges.stream().flatMap(List::stream).toList());
        assertEquals(List.of(), ranges.getLast());
        assertHas(
                assertThrows(
                        PipelineException.class, () -> pipeline.shuffle(parts, part -> StepsCalls.byRange(part, 1))),
                "must be from 0 to 3");
    }

    @Test
    void keysWithAnEnumAndAnArrayMeetAndAreTakenAsTheyWere() throws Exception {
        List<Bucket<Steps.Tag>> buckets = pipeline.shuffle(List.of(60, 90, 300), StepsCalls::tags);

        assertEquals(30, pipeline.reduce(buckets, StepsCalls::distinctTags, Long::sum));
    }

    @Test
    void callsOfOneShuffleNeedTheSameCount() {
        assertHas(
                assertThrows(
                        IllegalArgumentException.class,
                        () -> pipeline.shuffle(List.of(2, 3), count -> StepsCalls.split(0, 10, count))),
                "has made 2 buckets",
                "the same count");
    }
}
