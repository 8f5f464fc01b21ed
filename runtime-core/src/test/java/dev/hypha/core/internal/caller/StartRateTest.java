package dev.hypha.core.internal.caller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A rate of 100 starts a second, for 1,000 attempts in simulated time.
class StartRateTest {
    private static final long SECOND = 1_000_000_000;

    private final List<Long> starts = new ArrayList<>();
    private long now;

    private void runWithWorkerFrom(long ready) {
        StartRate rate = new StartRate(100, Duration.ofSeconds(1), now);
        for (int i = 0; i < 1_000; i++) {
            assertEquals(i == 0, rate.add(new StartRate.Attempt() {
                private boolean placed;

                @Override
                public boolean isOver() {
                    return placed && now >= ready;
                }

                @Override
                public boolean waitsToStart() {
                    return !isOver();
                }

                @Override
                public void place() {
                    placed = true;
                    starts.add(Math.max(now, ready));
                }
            }));
        }
        while (rate.turn(now)) {
            now += rate.turnNanos();
        }
        for (int i = 100; i < 1_000; i++) {
            assertTrue(starts.get(i) - starts.get(i - 100) >= SECOND, "start " + i);
        }
    }

    @Test
    void startsAreSpreadAndUseTheQuota() {
        runWithWorkerFrom(0);
        assertEquals(SECOND / 2, starts.get(50));
        assertTrue(starts.getLast() < 10.2 * SECOND);
    }

    @Test
    void attemptsThatHaveWaitedDoNotExceedItTogether() {
        runWithWorkerFrom(5 * SECOND);
    }
}
