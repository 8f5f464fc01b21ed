package dev.hypha.cli.internal.run.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChildBudgetTest {
    private static final long GB = 1 << 30;

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 8})
    void heapsAndChildrenDivideTheMachine(int workers) {
        long heap = 12 * GB / workers;
        long children = new ChildBudget(24 * GB, workers, heap).bytes(true, List.of(GB / 2));
        assertTrue(workers * children > 6 * GB && workers * (heap + children) < 22 * GB, "bytes: " + children);
    }

    @Test
    void theLargestClassThatFitsTheMachineCanRun() {
        assertEquals(2 * GB, new ChildBudget(8 * GB, 4, GB).bytes(true, List.of(GB, 2 * GB, 100 * GB)));
        ChildBudget container = new ChildBudget(8 * GB, 1, 6 * GB);
        assertEquals(GB / 2, container.bytes(false, List.of(GB / 2)));
        assertEquals(0, container.bytes(false, List.of()));
    }
}
