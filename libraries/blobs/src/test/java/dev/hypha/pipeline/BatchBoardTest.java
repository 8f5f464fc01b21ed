package dev.hypha.pipeline;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.Call;
import dev.hypha.JoinScope;
import dev.hypha.ProgressLine;
import dev.hypha.RetryPolicy;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.core.internal.bridge.Batch;
import dev.hypha.core.internal.bridge.BatchBoard;
import dev.hypha.core.internal.bridge.BatchCounts;
import dev.hypha.core.internal.bridge.BatchSummary;
import dev.hypha.core.internal.bridge.InputRun;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.local.LocalRuntime;
import dev.hypha.spi.internal.progress.ProgressFigures;
import dev.hypha.testkit.internal.Await;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What the console of a run gets of its scopes and steps.
class BatchBoardTest {
    private static final Semaphore OTHER_HAS_BEGUN = new Semaphore(0);

    private final BatchBoard board = new BatchBoard();

    @AutoClose
    private final LocalRuntime runtime = LocalRuntime.builder().listener(board).start();

    /// Negative numbers always fail, and multiples of ten once.
    @DistributedFunction(idempotent = true)
    static int check(int number) {
        if (number < 0 || (number % 10 == 0 && TaskContext.current().attempt() == 1)) {
            throw new IllegalArgumentException("not " + number);
        }
        return number;
    }

    @DistributedFunction(idempotent = true)
    static List<Integer> same(List<Integer> numbers) {
        return numbers;
    }

    @DistributedFunction(idempotent = true)
    static int hang(String password) throws InterruptedException {
        new CountDownLatch(1).await();
        return password.length();
    }

    /// The first chunk fails when another one has begun. The others never end.
    @DistributedFunction(idempotent = true)
    static List<Integer> failOrHang(List<Integer> numbers) throws InterruptedException {
        if (numbers.contains(1)) {
            OTHER_HAS_BEGUN.acquire();
            throw new IllegalArgumentException("not the first");
        }
        OTHER_HAS_BEGUN.release();
        new CountDownLatch(1).await();
        return numbers;
    }

    @BeforeEach
    void show() {
        NodeBridge.of(runtime).showBatches(board);
    }

    private static Call<Integer> twice(int number) {
        return BatchBoardTestCalls.check(number).retrying(new RetryPolicy(2, Duration.ZERO, Duration.ZERO));
    }

    private Batch batch(long number) {
        return board.find(number).orElseThrow();
    }

    private static List<String> names(List<InputRun> inputs) {
        return inputs.stream().map(each -> each.name().get()).toList();
    }

    private void runScope(Iterable<Integer> inputs) {
        try (JoinScope<Integer> scope = runtime.scope(8)) {
            scope.each(inputs, BatchBoardTest::twice).forEach(_ -> {});
        }
    }

    @Test
    void anInputFailsOnlyWithItsLastAttempt() {
        runScope(List.of(1, 10, -3, 20));
        Await.until(() -> batch(1).slowest().size() == 3 && batch(1).failures().size() == 1);

        assertEquals(new ProgressFigures(4, 4, 1, 0), batch(1).summary().figures());
        assertEquals(new BatchCounts(3, 0, 1, 0, 3), batch(1).summary().counts());
        assertEquals(List.of("number=-3"), names(batch(1).failures()));
        assertEquals(2, batch(1).failures().getFirst().attempts());
        assertHas(batch(1).failures().getFirst().failure().orElseThrow(), "not -3");
    }

    @Test
    void aScopeThatIsNeverClosedLeavesMemoryAndKeepsItsCounts() {
        WeakReference<JoinScope<Integer>> dropped = abandonedScope();

        Await.until(() -> {
            System.gc();
            return dropped.refersTo(null);
        });

        Await.until(() -> batch(1).summary().counts().equals(new BatchCounts(2, 0, 1, 0, 1)));
    }

    private WeakReference<JoinScope<Integer>> abandonedScope() {
        JoinScope<Integer> scope = runtime.scope(8);
        scope.each(List.of(1, 2, -3), BatchBoardTest::twice).forEach(_ -> {});
        return new WeakReference<>(scope);
    }

    @Test
    void onlyALineKnowsTheTotalOfSingleCallsAndOfLazyInputs() throws InterruptedException {
        runScope(() -> List.of(1, 2).iterator());
        assertEquals(new ProgressFigures(2, 0, 0, 0), batch(1).summary().figures());

        try (JoinScope<Integer> scope = runtime.scope(8)) {
            scope.spawn(twice(1)).join();
            assertEquals(0, batch(2).summary().figures().total());
            ProgressLine.of(scope, 7).close();
            assertEquals(7, batch(2).summary().figures().total());
        }
    }

    @Test
    void aRunningCallShowsNoTextOfItsArgumentsAndIsNotListedWhenItIsCancelled() throws InterruptedException {
        try (JoinScope<Integer> scope = runtime.<Integer>scope(8).speculate()) {
            var _ = scope.spawn(BatchBoardTestCalls.hang("open-sesame"));
            Await.value(() -> names(batch(1).running()), List.of("input 1")::equals);
        }

        assertEquals(new BatchCounts(0, 0, 1, 1, 0), batch(1).summary().counts());
        assertEquals(List.of(), batch(1).failures());
    }

    @Test
    void eachStepIsABatchThatCountsInputs(@TempDir Path folder) throws InterruptedException {
        try (Pipeline pipeline = Pipeline.on(runtime).remember(folder)) {
            var _ = pipeline.map(List.of(1, 2), BatchBoardTest::twice);
        }
        try (Pipeline pipeline = Pipeline.on(runtime).remember(folder)) {
            assertThrows(
                    PipelineException.class,
                    () -> pipeline.forEach(List.of(1, 2, -5, 10), BatchBoardTest::twice, (_, _) -> {}));
            var _ = pipeline.mapInChunks(Steps.upTo(2_500), BatchBoardTestCalls::same);
        }

        assertEquals(
                List.of(Optional.of(2L), Optional.of(1L), Optional.of(1L)),
                board.overview().batches().stream().map(BatchSummary::step).toList());
        assertEquals(new BatchCounts(1, 2, 1, 0, 2), batch(2).summary().counts());
        assertEquals(List.of("input 3: number=-5"), names(batch(2).failures()));
        assertEquals(new ProgressFigures(2_500, 2_500, 0, 0), batch(3).summary().figures());
        Await.value(() -> names(batch(3).slowest()), slowest -> slowest.contains("inputs 1 to 1000"));
    }

    @Test
    void aStepThatEndsEarlyCountsTheInputsThatItCancels(@TempDir Path folder) {
        // Chunks that are remembered have 1,000 inputs.
        try (Pipeline pipeline = Pipeline.on(runtime).remember(folder)) {
            assertThrows(
                    PipelineException.class,
                    () -> pipeline.mapInChunks(Steps.upTo(1_500), BatchBoardTestCalls::failOrHang));
        }

        assertEquals(new BatchCounts(0, 0, 1_500, 500, 0), batch(1).summary().counts());
        assertEquals(List.of("inputs 1 to 1000"), names(batch(1).failures()));
    }

    @Test
    void manyInnerScopesDisplaceNeitherTheOuterOneNorFailuresAndKeepTheirSums() {
        runScope(IntStream.rangeClosed(-250, -1).boxed().toList());
        try (JoinScope<Integer> outer = runtime.scope(8)) {
            outer.each(Steps.upTo(150), _ -> twice(1)).forEach(_ -> runScope(List.of(1, 2)));

            BatchBoard.Overview overview = board.overview();
            assertEquals(List.of(101L, 51L), List.of((long) overview.batches().size(), overview.notKept()));
            assertEquals(2, overview.batches().getFirst().number());
            assertEquals(new BatchCounts(450, 0, 250, 0, 250), overview.all());
        }
        assertEquals(200, batch(1).failures().size());
        assertEquals(10, batch(2).slowest().size());
    }

    @Test
    void scopesThatAreNeverClosedDoNotPileUp() throws InterruptedException {
        for (int opened = 0; opened < 1_200; opened++) {
            JoinScope<Integer> scope = runtime.scope(1);
            var _ = scope.spawn(twice(1));
            var _ = scope.next();
            // The board can hear of the end later than the scope, and drops only batches that it knows to be idle.
            Batch latest = batch(opened + 1L);
            Await.until(() -> latest.slowest().size() == 1);
        }

        assertEquals(1_100, board.overview().batches().size());
        assertEquals(1_200, board.overview().all().succeeded());
    }
}
