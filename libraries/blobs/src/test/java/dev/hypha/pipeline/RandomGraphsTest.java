package dev.hypha.pipeline;

import static dev.hypha.pipeline.Steps.upTo;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.testkit.internal.Trial;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Random graphs of steps, with random kills, give the result of one thread. A seed decides the graph, and in which run
/// of a function a worker dies; it does not decide how threads interleave.
@Tag("large")
@Tag("trial")
class RandomGraphsTest {
    private static final int WORKERS = 3;
    private static final int SEEDS_PER_CLUSTER = 25;

    /// With a third, a call could be given up.
    private static final int KILLS_MAX = 2;

    /// The parts that a step has made, and what one thread computes for them.
    private record Data(List<Kept<long[]>> parts, List<long[]> expected) {}

    @Test
    void theyGiveTheResultOfOneThread(@TempDir Path folder) throws Exception {
        int seeds = Trial.size(SEEDS_PER_CLUSTER, 1000);
        for (int first = 0; first < seeds; first += SEEDS_PER_CLUSTER) {
            String keys = first / SEEDS_PER_CLUSTER % 2 == 0 ? ", pipeline-heap-bytes: 2000" : "";
            try (PipelineCluster cluster = PipelineCluster.start(WORKERS, folder, keys)) {
                for (int each = first; each < first + SEEDS_PER_CLUSTER; each++) {
                    long seed = Trial.SEED + each;
                    assertDoesNotThrow(() -> check(cluster, seed), "seed " + seed);
                }
            }
        }
    }

    private static void check(PipelineCluster cluster, long seed) throws Exception {
        SplittableRandom random = new SplittableRandom(seed);
        Set<Integer> killedAt =
                random.ints(random.nextInt(KILLS_MAX + 1), 1, 40).boxed().collect(Collectors.toSet());
        AtomicInteger runs = new AtomicInteger();
        Steps.reset();
        try (ExecutorService killer = Executors.newSingleThreadExecutor();
                Pipeline pipeline = cluster.pipeline()) {
            Steps.watch((_, _) -> {
                int run = runs.incrementAndGet();
                if (killedAt.contains(run)) {
                    CountDownLatch begun = new CountDownLatch(1);
                    killer.execute(() -> {
                        begun.countDown();
                        cluster.replace("node-" + (1 + Math.floorMod(seed + run, WORKERS)));
                    });
                    begun.await();
                }
            });
            List<Data> all = new ArrayList<>(List.of(load(pipeline, random)));
            // Fewer steps than lead to second copies, of which two kills could take both.
            for (int steps = random.nextInt(1, 4); steps > 0; steps--) {
                all.add(next(pipeline, all, random));
                if (random.nextInt(3) == 0) {
                    pipeline.release(all.remove(random.nextInt(all.size() - 1)).parts);
                }
            }
            for (Data each : all) {
                assertEquals(
                        each.expected.stream()
                                .map(numbers -> LongStream.of(numbers).sum())
                                .toList(),
                        pipeline.map(each.parts, StepsCalls::sum));
                assertArrayEquals(each.expected.getLast(), pipeline.get(each.parts.getLast()));
            }
            Steps.reset();
        }
        cluster.nodes().awaitConnected();
    }

    private static Data load(Pipeline pipeline, SplittableRandom random) throws InterruptedException {
        List<Integer> numbers = random.ints(random.nextInt(1, 9)).boxed().toList();
        int size = random.nextInt(200);
        return new Data(
                pipeline.map(numbers, each -> StepsCalls.load(each, size)),
                numbers.stream().map(each -> Steps.numbersOf(each, size)).toList());
    }

    private static Data next(Pipeline pipeline, List<Data> all, SplittableRandom random) throws InterruptedException {
        Data from = all.get(random.nextInt(all.size()));
        return switch (random.nextInt(6)) {
            case 0 -> load(pipeline, random);
            case 1 -> shift(pipeline, from, random.nextInt(100));
            case 2 -> join(pipeline, from, all.get(random.nextInt(all.size())));
            case 3 ->
                new Data(
                        pipeline.map(from.parts, StepsCalls::halve).stream()
                                .map(each -> each.others().get("odd"))
                                .toList(),
                        from.expected.stream()
                                .map(each -> Steps.withRest(each, 1))
                                .toList());
            default -> shuffle(pipeline, from, random.nextInt(1, 7));
        };
    }

    private static Data shift(Pipeline pipeline, Data from, long by) throws InterruptedException {
        return new Data(
                pipeline.map(from.parts, part -> StepsCalls.shift(part, new long[] {by})),
                from.expected.stream()
                        .map(each -> LongStream.of(each).map(it -> it + by).toArray())
                        .toList());
    }

    private static Data join(Pipeline pipeline, Data left, Data right) throws InterruptedException {
        List<Integer> positions = upTo(left.parts.size());
        int size = right.parts.size();
        return new Data(
                pipeline.map(positions, i -> StepsCalls.join(left.parts.get(i), right.parts.get((i + 1) % size))),
                positions.stream()
                        .map(i -> Steps.joined(left.expected.get(i), right.expected.get((i + 1) % size)))
                        .toList());
    }

    private static Data shuffle(Pipeline pipeline, Data from, int count) throws InterruptedException {
        return new Data(
                pipeline.map(
                        pipeline.shuffle(from.parts, part -> StepsCalls.byRemainder(part, count)), StepsCalls::collect),
                upTo(count).stream()
                        .map(bucket -> from.expected.stream()
                                .flatMapToLong(LongStream::of)
                                .filter(each -> Math.floorMod(each, count) == bucket)
                                .toArray())
                        .toList());
    }
}
