package dev.hypha.pipeline;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class SlowStartTest {
    private static final Duration FOR_EVER = Duration.ofDays(1);

    @Test
    void beyondTheLimitAnOutcomeMustBeReadFirst() throws InterruptedException {
        SlowStart start = new SlowStart(() -> 2, () -> 15, FOR_EVER);

        assertTrue(start.admits(15));
        assertFalse(start.admits(16));
    }

    @Test
    void eachProcessorGetsWorkAtOnce() throws InterruptedException {
        SlowStart start = new SlowStart(() -> 500, () -> 999, FOR_EVER);

        assertTrue(start.admits(999));
        assertFalse(start.admits(1000));
    }

    @Test
    void theLimitDoublesWhileNoCallEnds() throws InterruptedException {
        SlowStart start = new SlowStart(() -> 2, () -> 16, Duration.ZERO);

        assertTrue(start.admits(16));
        assertTrue(start.admits(31));
        assertFalse(start.admits(32));
    }
}
