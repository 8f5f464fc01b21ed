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

    private final List<String> stored = new ArrayList<>();
    private long counted;
    private final RecentSessions recent = new RecentSessions(LongCells.count(), (key, start, end, accumulator) -> {
        long count = new ByteReader(accumulator).number();
        counted += count;
        stored.add(new ByteReader(key).number() + ": " + start + " to " + end + ", " + count);
    });

    private static byte[] bytes(long number) {
        return new ByteWriter().number(number).take();
    }

    private void add(long key, long time) {
        recent.add(
                bytes(key),
                time,
                time + GAP,
                new ByteReader(new ByteWriter().block(bytes(1)).take()));
    }

    @Test
    void aSessionIsStoredOnceWhenItEnds() {
        add(1, 5);
        add(1, 0);
        add(1, 15);
        add(2, 9);
        recent.storeEndingBy(14);
        assertEquals(List.of(), stored);
        recent.storeEndingBy(15);
        assertEquals(List.of("1: 0 to 15, 2"), stored);
        assertEquals(19, recent.nextDue());
        assertFalse(recent.storeBeginningBefore(bytes(1), 15));
        assertTrue(recent.storeBeginningBefore(bytes(1), 16));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 200_000})
    void theHeapHoldsABoundedNumberAndLosesNoEvent(int keys) {
        int events = 200_000;
        for (int event = 0; event < events; event++) {
            add(event % keys, event * GAP);
        }
        assertTrue(events - counted <= (keys == 1 ? 16 : 1 << 16), () -> counted + " are stored");
        recent.storeAll();
        assertEquals(events, counted);
    }
}
