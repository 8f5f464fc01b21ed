package dev.hypha.ledger.hiero;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.swirlds.base.time.Time;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ForwardTimeTest implements Time {
    private long seconds;
    private long offset;

    @Override
    public long nanoTime() {
        return seconds * 1_000_000_000;
    }

    @Override
    public long currentTimeMillis() {
        return now().toEpochMilli();
    }

    @Override
    public Instant now() {
        return Instant.ofEpochSecond(seconds + offset);
    }

    @Test
    void itRunsOnAfterAStepBackUntilTheClockHasCaughtUp() {
        Time time = new ForwardTime(this);
        offset = 5_000;
        assertEquals(now(), time.now());
        offset -= 3_600;
        seconds = 10;
        assertEquals(5_009_000, time.currentTimeMillis());
        seconds = 40_000;
        assertEquals(now(), time.now());
    }
}
