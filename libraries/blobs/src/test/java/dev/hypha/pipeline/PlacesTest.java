package dev.hypha.pipeline;

import static dev.hypha.pipeline.Steps.upTo;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.local.LocalRuntime;
import dev.hypha.testkit.internal.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Where values lie and calls run, and how much room they take.
@Tag("large")
class PlacesTest {
    @TempDir
    Path folder;

    @BeforeEach
    void reset() {
        Steps.reset();
    }

    private static List<Kept<long[]>> load(Pipeline pipeline, int parts) throws InterruptedException {
        return pipeline.map(upTo(parts), part -> StepsCalls.load(part, 1000));
    }

    private static Map<String, Long> shares(Pipeline pipeline, List<Kept<long[]>> parts) throws InterruptedException {
        return pipeline.map(parts, StepsCalls::where).stream()
                .collect(Collectors.groupingBy(worker -> worker, Collectors.counting()));
    }

    @Test
    void partsSpreadEvenlyAndStayAndSumsEqualThoseOfOneNode() throws Exception {
        double expected;
        try (LocalRuntime runtime = LocalRuntime.start();
                Pipeline pipeline = Pipeline.on(runtime)) {
            expected = pipeline.reduce(load(pipeline, 64), StepsCalls::sumOfRoots, Double::sum);
        }
        try (PipelineCluster cluster = PipelineCluster.start(8, folder, "");
                Pipeline pipeline = cluster.pipeline()) {
            List<Kept<long[]>> parts = load(pipeline, 64);

            for (int round = 0; round < 10; round++) {
                assertEquals(expected, pipeline.reduce(parts, StepsCalls::sumOfRoots, Double::sum));
            }

            assertEquals(
                    Collections.nCopies(8, 8L),
                    List.copyOf(shares(pipeline, parts).values()));
            assertEquals(0, cluster.sum("received"));
        }
    }

    @Test
    void theSuccessorOfAKilledWorkerGetsItsShareWithinFiveRounds() throws Exception {
        try (PipelineCluster cluster = PipelineCluster.start(3, folder, "");
                Pipeline pipeline = cluster.pipeline()) {
            List<Kept<long[]>> parts = load(pipeline, 12);
            long sum = pipeline.reduce(parts, StepsCalls::sum, Long::sum);
            cluster.nodes().kill("node-2");
            assertEquals(sum, pipeline.reduce(parts, StepsCalls::sum, Long::sum));
            cluster.nodes().restart("node-2");
            cluster.nodes().awaitConnected();

            for (int round = 0; round < 4; round++) {
                assertEquals(sum, pipeline.reduce(parts, StepsCalls::sum, Long::sum));
            }

            assertEquals(Map.of("node-1", 4L, "node-2", 4L, "node-3", 4L), shares(pipeline, parts));
            assertEquals(12 + 4, Steps.runs("load"));
        }
    }

    @Test
    void anIdleWorkerTakesCallsThatWaitLongAtTheirValues() throws Exception {
        try (PipelineCluster cluster = PipelineCluster.start(2, folder, "");
                Pipeline pipeline = Pipeline.on(cluster.nodes().client())) {
            List<Kept<long[]>> parts = load(pipeline, 6);
            Steps.watch((_, node) -> {
                if (node.name().equals("node-1")) {
                    Await.until(() -> Steps.runs("where") == parts.size());
                }
            });

            List<String> workers =
                    pipeline.map(parts, part -> StepsCalls.where(part).processors(1));

            assertEquals(1, Collections.frequency(workers, "node-1"));
        }
    }

    @Test
    void oneValueThatAllCallsReadGoesToEachWorkerOnce() throws Exception {
        try (PipelineCluster cluster = PipelineCluster.start(3, folder, "");
                Pipeline pipeline = cluster.pipeline()) {
            Kept<long[]> model = load(pipeline, 1).getFirst();
            Steps.watch((_, _) -> Await.until(() -> Steps.runs("where") >= 3));

            List<String> workers =
                    pipeline.map(upTo(30), _ -> StepsCalls.where(model).processors(1));

            assertEquals(3, Set.copyOf(workers).size());
            assertEquals(2, cluster.sum("received") / (1000 * Long.BYTES));
        }
    }

    @Test
    void aWorkerRunsOneReaderForEachProcessorAlthoughTheyWait() throws Exception {
        try (PipelineCluster cluster = PipelineCluster.start(2, folder, "");
                Pipeline pipeline = cluster.pipeline()) {
            List<Bucket<String>> buckets = pipeline.shuffle(upTo(8), part -> StepsCalls.split(part, 100, 24));
            cluster.nodes().faults().delay("node-1", "node-2", Duration.ofMillis(60));
            AtomicInteger running = new AtomicInteger();
            LongAccumulator most = new LongAccumulator(Math::max, 0);
            Steps.watch((function, _) -> most.accumulate(running.addAndGet(function.equals("lines") ? 1 : -1)));

            var _ = pipeline.map(buckets, StepsCalls::lines);

            assertTrue(most.get() <= 2, most::toString);
            assertEquals(
                    8, cluster.files("node-1").size() + cluster.files("node-2").size());
        }
    }

    @Test
    void objectsBeyondTheHeapGoToFilesAndAFullDiskNamesItsRemedy() throws Exception {
        try (PipelineCluster cluster =
                        PipelineCluster.start(1, folder, ", pipeline-heap-bytes: 35000, pipeline-disk-bytes: 150000");
                Pipeline pipeline = cluster.pipeline()) {
            List<Kept<long[]>> parts = load(pipeline, 12);

            for (int part = 0; part < parts.size(); part++) {
                assertEquals(
                        List.of(LongStream.of(Steps.numbersOf(part, 1000)).sum()),
                        pipeline.map(List.of(parts.get(part)), StepsCalls::sum));
            }

            assertTrue(cluster.sum("heap") <= 35_000 && cluster.sum("disk") > 0);
            assertHas(
                    assertThrows(PipelineException.class, () -> load(pipeline, 20)),
                    "HYP-PIPE-002",
                    "raise blobs.pipeline-disk-bytes");
            assertHas(
                    assertThrows(
                            PipelineException.class,
                            () -> pipeline.shuffle(upTo(1), part -> StepsCalls.split(part, 100_000, 2))),
                    "raise blobs.pipeline-disk-bytes");
        }
    }

    @Test
    void valuesOutlastTheGraceWhileThePipelineIsOpenAndEndAfterAKilledCaller() throws Exception {
        try (PipelineCluster cluster = PipelineCluster.start(2, folder, ", grace: 10s");
                Pipeline pipeline = Pipeline.on(cluster.nodes().runtime("node-2"))) {
            List<Kept<long[]>> parts = load(pipeline, 4);
            List<Bucket<String>> buckets = pipeline.shuffle(upTo(2), part -> StepsCalls.split(part, 10, 2));
            long renewed = cluster.sum("heap");
            var _ = cluster.nodes().client().spawn(StepsCalls.load(0, 1000)).join();

            Await.value(() -> cluster.sum("heap"), bytes -> bytes <= renewed);
            var _ = pipeline.map(parts, StepsCalls::sum);
            var _ = pipeline.map(buckets, StepsCalls::lines);
            assertEquals(5, Steps.runs("load"));

            cluster.nodes().kill("node-2");
            Await.value(() -> cluster.sum("heap") + cluster.sum("disk"), bytes -> bytes == 0);
            assertEquals(List.of(), cluster.files("node-1"));
        }
    }
}
