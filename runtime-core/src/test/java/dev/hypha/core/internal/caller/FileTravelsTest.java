package dev.hypha.core.internal.caller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class FileTravelsTest {
    private final FileTravels travels = new FileTravels();

    @Test
    void aCallStaysForAsLongAgainAsItsFilesHaveTravelled() {
        assertFalse(travels.keepCallInPlace(-5));
        travels.begin(100);
        travels.begin(110);
        var _ = travels.end(120);
        assertTrue(travels.keepCallInPlace(1_000));
        assertEquals(30, travels.end(130));
        travels.begin(140);
        assertEquals(40, travels.end(150));

        assertTrue(travels.keepCallInPlace(189));
        assertFalse(travels.keepCallInPlace(190));
    }

    @Test
    void theTimesOfAllItsNodesAddUp() {
        travels.begin(0);
        var _ = travels.end(1);
        travels.begin(10);
        var _ = travels.end(11);

        assertTrue(travels.keepCallInPlace(12));
        assertFalse(travels.keepCallInPlace(13));
    }
}
