package dev.hypha.core.internal.scheduling;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class SpareCarriersTest {
    private final SpareCarriers spare = new SpareCarriers();

    private void stall(int computing, boolean areBlocked, boolean heapHasRoom) {
        for (int step = 0; step < 20; step++) {
            spare.stalled(2, computing, areBlocked, heapHasRoom);
        }
    }

    @Test
    void carriersComeAtOnceAndGoLater() {
        spare.needed(2, 0);
        spare.needed(0, 1_000_000);
        assertEquals(2, spare.count());
        spare.needed(0, 2_000_000_000);
        assertEquals(0, spare.count());
    }

    @Test
    void callsThatHaveBegunGetCarriersWhileTheHeapHasRoom() {
        stall(50, false, false);
        assertEquals(8, spare.count());
        stall(50, false, true);
        assertEquals(58, spare.count());
        assertFalse(spare.isBlocked());
        spare.flows(10);
        assertEquals(58, spare.count(), "they are still in use");
        spare.flows(60);
        assertEquals(0, spare.count());
    }

    @Test
    void blockedCarriersAreReplacedWhateverTheHeap() {
        stall(0, true, false);
        assertTrue(spare.isBlocked());
        assertEquals(4_096, spare.count());
    }
}
