package dev.hypha.core.internal.inspection;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RecentCountTest {
    private static final long SECOND = 1_000_000_000;

    @Test
    void eventsLeaveAfterThePeriod() {
        RecentCount count = new RecentCount(Duration.ofSeconds(10));
        long begin = Long.MAX_VALUE - 3 * SECOND; // the clock may overflow
        IntStream.range(0, 5_000).forEach(_ -> count.add(begin));
        count.add(begin + 4 * SECOND);

        assertEquals(5_001, count.at(begin + 9 * SECOND));
        assertEquals(1, count.at(begin + 10 * SECOND));
        assertEquals(0, count.at(begin + 14 * SECOND));
    }
}
