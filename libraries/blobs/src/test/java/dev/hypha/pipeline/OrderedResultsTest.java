package dev.hypha.pipeline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.Outcome;
import dev.hypha.blobs.internal.kept.BucketSources;
import dev.hypha.codec.CatalogueSet;
import dev.hypha.codec.ForyCodec;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OrderedResultsTest {
    private OrderedResults results = new OrderedResults(800_000, 200_000);
    private long begun;

    private Task begin(List<Integer> input) {
        return begin(input, 1);
    }

    @SuppressWarnings("unchecked") // the call never runs
    private Task begin(List<Integer> input, int count) {
        Call<Object> call = (Call<Object>) (Call<?>) StepsCalls.squares(input);
        Task task = new Task(begun++, new Task.Position(0, count), input, call, null);
        results.begin(task);
        return task;
    }

    private void end(Task task, Object result) {
        results.add(task, new Outcome.Success<>(result));
    }

    /// Returns how many chunks there was room for.
    private int fillWithChunksOf(int size) {
        int calls = 0;
        for (; calls < 10_000 && results.hasRoom(); calls++) {
            var _ = begin(Steps.upTo(size), size);
        }
        return calls;
    }

    @Test
    void inputsAndResultsThatWaitForASlowCallStopFurtherInputs() {
        Task slow = begin(List.of());
        Task large = begin(Steps.upTo(3000));
        end(begin(List.of()), new byte[60_000]);
        assertTrue(results.hasRoom());
        end(large, "large input");
        assertFalse(results.hasRoom());
        assertEquals(Optional.empty(), results.poll());

        end(slow, "slow");

        assertEquals("slow", results.poll().orElseThrow().outcome().orThrow());
        assertEquals("large input", results.poll().orElseThrow().outcome().orThrow());
        assertTrue(results.hasRoom());
    }

    @Test
    void largeResultsLimitTheCallsThatRun() {
        end(begin(List.of()), new byte[60_000]);
        assertTrue(results.poll().isPresent());

        assertEquals(4, fillWithChunksOf(1));
    }

    @Test
    void callsWithTinyArgumentsTakeRoomToo() {
        int calls = fillWithChunksOf(1);

        assertTrue(calls > 50 && calls <= 100, calls + " calls");
    }

    @Test
    void largeChunksKeepTheirRoomWhileSmallOnesFollow() {
        Task large = begin(Steps.upTo(7000), 7000);

        int beside = fillWithChunksOf(2);
        end(large, "done");

        assertTrue(beside > 10 && beside <= 16, beside + " calls");
        assertTrue(results.hasRoom());
    }

    @Test
    void aLargerChunkIsExpectedToGiveALargerResult() {
        end(begin(Steps.upTo(10), 10), new byte[10_000]);
        assertTrue(results.poll().isPresent());

        assertEquals(3, fillWithChunksOf(80));
    }

    @Test
    void aProgramThatHoldsMuchOfItsHeapLeavesLessRoomButAtLeastHalf() {
        assertEquals(
                List.of(27, 20, 14, 14),
                Stream.of(0, 25, 50, 99)
                        .map(this::callsOf1MegabyteWithPercentTaken)
                        .toList());
    }

    private int callsOf1MegabyteWithPercentTaken(int percent) {
        long heap = 80_000_000;
        results = new OrderedResults(heap, heap * percent / 100);
        return fillWithChunksOf(41_667);
    }

    @SuppressWarnings("unchecked") // the call never runs
    private Task beginReader() {
        Bucket<String> bucket = new Bucket<>(0, BucketSources.keyOfName("of another pipeline"));
        Call<Object> call = (Call<Object>) (Call<?>) StepsCalls.lines(bucket);
        Task.Position position = new Task.Position(0, 1);
        Recipe recipe =
                new Recipe(1, position, call, new ForyCodec(CatalogueSet.of()), new TreeMap<>(), _ -> Optional.empty());
        Task task = new Task(begun++, position, bucket, call, recipe);
        results.begin(task);
        return task;
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 790_000})
    void resultsOfBucketsWaitUntilTheyFillAnEighthOfTheHeap(long takenBytes) {
        results = new OrderedResults(800_000, takenBytes);
        for (int index = 0; index < 2; index++) {
            assertFalse(results.mustCommit());
            end(beginReader(), new byte[60_000]);
            assertEquals(Optional.empty(), results.poll());
        }

        assertTrue(results.mustCommit());
        results.commit();
        assertTrue(results.poll().isPresent());
    }

    @Test
    void aReaderThatRunsAgainTakesRoomAgain() {
        Task reader = beginReader();
        end(reader, new byte[250_000]);
        reader.version = -1;

        assertEquals(List.of(reader), results.takeStale());
        assertFalse(results.hasRoom());
        end(reader, new byte[250_000]);
        assertTrue(results.hasRoom());
    }
}
