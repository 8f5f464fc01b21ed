package dev.hypha.core.internal.caller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/// The rules of a window that adapts.
class ScopeWindowTest {
    private boolean memoryIsShort;
    private final ScopeWindow window = ScopeWindow.adaptive(_ -> memoryIsShort);

    private int heldWithRoomFor(int calls) {
        int held = 0;
        for (int step = 0; step < 20; step++) {
            held = 0;
            while (!window.isFull(held)) {
                held++;
            }
            window.adapt(Math.min(held, calls), 0);
        }
        return held;
    }

    @Test
    void itFollowsWhatTheClusterRuns() {
        assertEquals(2_008, heldWithRoomFor(1_000));
        assertEquals(12, heldWithRoomFor(2));
        assertEquals(65_536, heldWithRoomFor(1_000_000));
    }

    @Test
    void itGrowsOnlyWithFreeMemory() {
        assertEquals(28, heldWithRoomFor(10));
        memoryIsShort = true;
        assertEquals(28, heldWithRoomFor(1_000));
    }
}
