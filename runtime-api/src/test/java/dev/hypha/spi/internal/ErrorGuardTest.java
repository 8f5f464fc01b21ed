package dev.hypha.spi.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.Provokes;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ErrorGuardTest {
    private static final long SECOND = 1_000_000_000;

    private static boolean endsFatally(Throwable thrown, long gapNanos) {
        ErrorGuard guard = new ErrorGuard("the work");
        return LongStream.range(0, 100).anyMatch(i -> guard.isFatal(thrown, i * gapNanos));
    }

    @Test
    void onlyErrorsThatDoNotStopAreFatal() {
        assertTrue(endsFatally(new OutOfMemoryError(), SECOND));
        assertFalse(endsFatally(new OutOfMemoryError(), ErrorGuard.GAP_NANOS + 1));
        assertFalse(endsFatally(new OutOfMemoryError(), ErrorGuard.FATAL_NANOS / 100));
        assertFalse(endsFatally(new IllegalStateException(), SECOND));
    }

    @Test
    @Provokes("NoClassDefFoundError")
    void aLoopBeginsAgainUntilItReturns() {
        AtomicInteger runs = new AtomicInteger();
        ErrorGuard.restarting("the work", () -> {
                    if (runs.incrementAndGet() < 3) {
                        throw new NoClassDefFoundError();
                    }
                })
                .run();
        assertEquals(3, runs.get());
    }
}
