package dev.hypha.core.internal.caller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.core.internal.scheduling.Readings;
import dev.hypha.testkit.internal.Await;
import org.junit.jupiter.api.Test;

class HeapMarkTest {
    private long bytes;
    private final HeapMark mark = new HeapMark(() -> new Readings.HeapBytes(bytes, bytes, 1_000));

    @Test
    void callsTakeAboutAThirdOfTheHeap() {
        while (!mark.isPassed((int) bytes / 10)) {
            bytes += 10;
        }
        assertEquals(380, bytes);
    }

    @Test
    void whatTheApplicationLoadsMeanwhileIsNotTheirs() {
        bytes = 600;
        assertFalse(mark.isPassed(2));
        assertTrue(mark.isPassed(3));
        Await.until(() -> !mark.isPassed(3));
        assertFalse(mark.isPassed(1_000));
    }
}
