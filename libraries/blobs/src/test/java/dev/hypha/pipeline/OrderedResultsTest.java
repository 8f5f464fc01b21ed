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
import org.junit.jupiter.api.Test;

class OrderedResultsTest {
    private final OrderedResults results = new OrderedResults(100_000);

    @SuppressWarnings("unchecked") // the call never runs
    private void add(long index, List<Integer> input, Object result) {
        Call<Object> call = (Call<Object>) (Call<?>) StepsCalls.squares(input);
        results.add(new Task(index, new Task.Position(index, 1), input, call, null), new Outcome.Success<>(result));
    }

    @Test
    void inputsAndResultsThatWaitForASlowCallStopFurtherInputs() {
        add(2, List.of(), new byte[60_000]);
        assertTrue(results.hasRoom(1));
        add(1, Steps.upTo(3000), "large input");
        assertFalse(results.hasRoom(1));
        assertEquals(Optional.empty(), results.poll());

        add(0, List.of(), "slow");

        assertEquals("slow", results.poll().orElseThrow().outcome().orThrow());
        assertEquals("large input", results.poll().orElseThrow().outcome().orThrow());
        assertTrue(results.hasRoom(1));
    }

    @Test
    void largeResultsLimitTheCallsThatRun() {
        assertTrue(results.hasRoom(1000));

        add(0, List.of(), new byte[60_000]);
        assertTrue(results.poll().isPresent());

        assertTrue(results.hasRoom(3));
        assertFalse(results.hasRoom(4));
    }

    @Test
    @SuppressWarnings("unchecked") // the call never runs
    void resultsOfBucketsWaitUntilTheyHaveNoRoomLeft() {
        Bucket<String> bucket = new Bucket<>(0, BucketSources.keyOfName("of another pipeline"));
        Call<Object> call = (Call<Object>) (Call<?>) StepsCalls.lines(bucket);
        Task.Position position = new Task.Position(0, 1);
        Recipe recipe =
                new Recipe(1, position, call, new ForyCodec(CatalogueSet.of()), new TreeMap<>(), _ -> Optional.empty());

        for (int index = 0; index < 2; index++) {
            assertFalse(results.mustCommit());
            results.add(new Task(index, position, bucket, call, recipe), new Outcome.Success<>(new byte[60_000]));
            assertEquals(Optional.empty(), results.poll());
        }

        assertTrue(results.mustCommit());
        results.commit();
        assertTrue(results.poll().isPresent());
    }
}
