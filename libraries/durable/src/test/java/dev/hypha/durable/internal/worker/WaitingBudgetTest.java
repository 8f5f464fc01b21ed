package dev.hypha.durable.internal.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class WaitingBudgetTest {
    private boolean heapIsShort;
    private final WaitingBudget<String> budget = new WaitingBudget<>(100, () -> heapIsShort);

    private List<String> add(String parent, long held, long resultBytes, int results) {
        return budget.add(parent, new WaitingBudget.Size(held, resultBytes, results), 0);
    }

    @Test
    void thoseThatHaveWaitedLongestLeaveFirst() {
        add("a", 40, 0, 0);
        add("b", 40, 0, 0);
        add("a", 40, 0, 0);

        assertEquals(List.of("b"), add("c", 40, 0, 0));
    }

    @Test
    void oneThatIsTooLargeLeavesAlone() {
        add("small", 10, 0, 0);

        assertEquals(List.of("large"), add("large", 101, 0, 0));
    }

    @Test
    void resultsCountOnlyWhileTheHeapIsShortAndTheLargestLeaveFirst() {
        add("small", 10, 10, 1);
        assertEquals(List.of(), add("large", 10, 500, 1));

        heapIsShort = true;

        assertEquals(List.of("large"), budget.trim(0));
    }

    @Test
    void onlyTheLargestGoesFromStepToStepInAShortHeapUntilItWaitsLong() {
        heapIsShort = true;
        add("tiny", 10, 1, 50);

        assertEquals(List.of(), add("first", 10, 500, 50));
        assertEquals(List.of("second"), add("second", 10, 400, 50));
        assertEquals(List.of(), budget.trim(Duration.ofSeconds(59).toNanos()));
        assertEquals(List.of("first"), budget.trim(Duration.ofSeconds(60).toNanos()));
    }
}
