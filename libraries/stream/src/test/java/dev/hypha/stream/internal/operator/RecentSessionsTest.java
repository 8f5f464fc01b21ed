package dev.hypha.stream.internal.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.data.ByteWriter;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecentSessionsTest {
    private static final long GAP = 10;
    private static final long STORED_KEY = 7;

    private final List<String> stored = new ArrayList<>();
    private final List<Long> included = new ArrayList<>();
    private long counted;
    private final RecentSessions recent = new RecentSessions(LongCells.count(), new RecentSessions.Store() {
        @Override
        public void add(byte[] key, long start, long end, byte[] accumulator) {
            long count = new ByteReader(accumulator).number();
            counted += count;
            stored.add(new ByteReader(key).number() + ": " + start + " to " + end + ", " + count);
        }

        @Override
        public void includeInCheckpoint(byte[] key, long start, long end, ByteWriter accumulator) {
            included.add(new ByteReader(accumulator.take()).number());
        }

        @Override
        public boolean overlaps(byte[] key, long start, long end) {
            return new ByteReader(key).number() == STORED_KEY;
        }
    });

    private static byte[] bytes(long number) {
        return new ByteWriter().number(number).take();
    }

    private void storeIdle() {
        recent.beforeCheckpoint();
        recent.beforeCheckpoint();
    }

    private void add(long key, long time) {
        recent.add(
                bytes(key),
                time,
                time + GAP,
                new ByteReader(new ByteWriter().block(bytes(1)).take()));
    }

    @Test
    void aSessionEndsWithoutBeingStored() {
        add(1, 5);
        add(1, 0);
        add(1, 15);
        add(2, 9);
        recent.endBy(14);
        assertTrue(recent.firstEnded().isEmpty());
        recent.endBy(15);
        assertEquals(15, recent.nextDue());
        assertEquals(2L, recent.takeResult());
        assertEquals(List.of(), stored);

        assertEquals(19, recent.nextDue());
        assertFalse(recent.storeBeginningBefore(bytes(1), 15));
        assertTrue(recent.storeBeginningBefore(bytes(1), 16));
    }

    @Test
    void checkpointsCopyASessionWhileItChangesAndThenStoreIt() {
        add(1, 0);
        add(STORED_KEY, 0);
        recent.beforeCheckpoint();
        add(1, 5);
        recent.beforeCheckpoint();
        assertEquals(List.of("7: 0 to 10, 1"), stored);
        storeIdle();
        assertEquals(List.of(1L, 2L), included);
        assertEquals(List.of("7: 0 to 10, 1", "1: 0 to 15, 2"), stored);
    }

    @Test
    void anEventJoinsTwoSessions() {
        add(1, 16);
        add(1, 0);
        add(1, 8);
        storeIdle();
        assertEquals(List.of("1: 0 to 26, 3"), stored);
    }

    @Test
    void onlyASessionThatMeetsAStoredOneIsStored() {
        add(1, 0);
        add(STORED_KEY, 0);
        recent.endBy(10);
        assertEquals(List.of("7: 0 to 10, 1"), stored);
        add(STORED_KEY, 20);
        recent.settle();
        assertEquals(2, stored.size());
        storeIdle();
        assertEquals("1: 0 to 10, 1", stored.getLast()); // a checkpoint needs those that wait for room
    }

    @Test
    void sessionsThatHaveEndedLeaveRoomForOthers() {
        int steps = 200_000;
        for (int time = 0; time < steps; time++) {
            add(1, time);
            add(100 + time, time);
            add(100 + time, time);
            if (time % 1000 == 0) {
                recent.endBy(time);
                // Some wait for room in the next step, also while slots are freed.
                while (recent.firstEnded().isPresent() && recent.nextDue() < time - 100) {
                    assertEquals(2L, recent.takeResult());
                }
            }
        }
        assertEquals(List.of(), stored);
        assertTrue(recent.storeBeginningBefore(bytes(1), 1));
        assertEquals(List.of("1: 0 to " + (steps - 1 + GAP) + ", " + steps), stored);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 200_000})
    void theHeapHoldsABoundedNumberAndLosesNoEvent(int keys) {
        int events = 200_000;
        for (int event = 0; event < events; event++) {
            add(event % keys, event * GAP);
        }
        assertTrue(events - counted <= (keys == 1 ? 16 : 1 << 16), () -> counted + " are stored");
        storeIdle();
        assertEquals(events, counted);
    }
}
