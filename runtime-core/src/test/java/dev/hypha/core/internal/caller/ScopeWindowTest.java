package dev.hypha.core.internal.caller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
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
            window.adapt(Math.min(held, calls), Math.max(0, held - calls), 0);
        }
        return held;
    }

    @Test
    void itFollowsWhatTheClusterRuns() {
        assertEquals(2_008, heldWithRoomFor(1_000));
        assertEquals(12, heldWithRoomFor(2));
        assertEquals(65_536, heldWithRoomFor(1_000_000));
    }

    /// A call is on its way for a round trip, waits, and then has its consent for a round trip and one step of work.
    @Test
    void itCoversTheRoundTrip() {
        int processors = 24;
        for (int roundTripSteps : List.of(1, 2, 10)) {
            ScopeWindow far = ScopeWindow.adaptive(_ -> false);
            Queue<Integer> sent = new ArrayDeque<>(Collections.nCopies(roundTripSteps, 0));
            Queue<Integer> consented = new ArrayDeque<>(Collections.nCopies(roundTripSteps + 1, 0));
            int held = 0;
            int queued = 0;
            long ended = 0;
            for (int step = 0; step < 300; step++) {
                ended += consented.element();
                held -= consented.remove();
                queued += sent.remove();
                int starts = Math.min(queued, processors);
                assertTrue(step < 100 || starts == processors, "a processor is idle in step " + step);
                queued -= starts;
                consented.add(starts);
                far.adapt(held - queued, queued, ended);
                int spawns = Math.max(0, far.size() - held);
                sent.add(spawns);
                held += spawns;
            }
        }
    }

    /// Each call counts as started until its node reports that it waits.
    @Test
    void lateReportsDoNotMakeItGrowWithoutEnd() {
        int processors = 24;
        Queue<Integer> unreported = new ArrayDeque<>(Collections.nCopies(3, 0));
        int held = 0;
        int reported = 0;
        for (int step = 0; step < 100; step++) {
            reported += unreported.remove();
            int waiting = Math.max(0, reported - processors);
            window.adapt(held - waiting, waiting, 0);
            int spawns = Math.max(0, window.size() - held);
            unreported.add(spawns);
            held += spawns;
        }
        assertTrue(held <= 16 * processors, held + " calls");
    }

    /// Every eighth call waits for a scarce resource, and all others start at once.
    @Test
    void itReachesThousandsWithinTwoSecondsAlthoughSomeCallsAreQueued() {
        for (int step = 0; step < 40; step++) {
            int queued = window.size() / 8;
            window.adapt(window.size() - queued, queued, 0);
        }
        assertTrue(window.size() >= 5_000, window.size() + " calls");
    }

    @Test
    void itGrowsOnlyWithFreeMemory() {
        assertEquals(28, heldWithRoomFor(10));
        memoryIsShort = true;
        assertEquals(28, heldWithRoomFor(1_000));
    }
}
