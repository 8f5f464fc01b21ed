package dev.hypha.blobs.internal.kept;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HeapBudgetTest {
    private final HeapBudget<Integer> budget = new HeapBudget<>(30);

    @Test
    void aNewValuePushesOutTheOneThatWasUnusedLongest() {
        List.of(1, 2, 3, 1).forEach(each -> assertEquals(List.of(), budget.use(each, 10)));

        assertEquals(List.of(2, 3), budget.use(4, 20));
        assertEquals(List.of(5), budget.use(5, 31));
        budget.remove(1);
        assertEquals(20, budget.usedBytes());
    }

    @Test
    void aLoopOverTooManyValuesKeepsTheSameOnesUntilOthersAreUsedInstead() {
        IntStream.range(0, 9).forEach(each -> budget.use(each, 10));

        for (int each = 0; each < 27; each++) {
            assertEquals(each % 9 < 6 ? List.of(each % 9) : List.of(), budget.use(each % 9, 10));
        }
        assertEquals(List.of(0), budget.use(0, 10));
        assertEquals(List.of(6), budget.use(0, 10));
    }
}
