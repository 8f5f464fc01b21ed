package dev.hypha.pipeline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.Outcome;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OrderedResultsTest {
    @SuppressWarnings("unchecked") // the call never runs
    private static Task ended(long index, Object result) {
        Task task = new Task(index, null, (Call<Object>) (Call<?>) StepsCalls.square(0), null);
        task.outcome = new Outcome.Success<>(result);
        return task;
    }

    @Test
    void resultsThatWaitForASlowCallStopFurtherInputs() {
        OrderedResults results = new OrderedResults(100_000);
        results.add(ended(2, new byte[60_000]));
        assertTrue(results.hasRoom());
        results.add(ended(1, new byte[60_000]));
        assertFalse(results.hasRoom());
        assertEquals(Optional.empty(), results.poll(false));

        results.add(ended(0, "slow"));

        for (long index = 0; index < 3; index++) {
            assertEquals(index, results.poll(false).orElseThrow().index);
        }
        assertTrue(results.hasRoom());
    }
}
