package dev.hypha.durable.internal.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.api.Test;

class ClaimPauseTest {
    private final ClaimPause pause = new ClaimPause();

    @Test
    void aNodeThatStartsNothingIsSoonAskedOnlyFourTimesASecond() {
        int claims = 0;
        for (long millis = 0; millis < 10_000; millis++) {
            long now = millis * 1_000_000;
            if (!pause.lasts(now)) {
                claims++;
                pause.notStarted(now);
                pause.notStarted(now);
            }
        }
        assertEquals(7 + 39, claims);
    }

    @Test
    void anEndedPauseDelaysNothing() {
        pause.notStarted(0);
        pause.end();
        assertFalse(pause.lasts(0));
    }
}
