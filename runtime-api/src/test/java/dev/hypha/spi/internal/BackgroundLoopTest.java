package dev.hypha.spi.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.NodeId;
import dev.hypha.testkit.internal.Provokes;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class BackgroundLoopTest {
    private static final Duration DAY = Duration.ofDays(1);

    private final AtomicInteger rounds = new AtomicInteger();
    private final Semaphore begun = new Semaphore(0);

    @Test
    @Provokes({"IllegalStateException: broken", "StackOverflowError"})
    void itGoesOnAfterExceptionsErrorsAndInterruptsAndLogsASeriesOnce() throws InterruptedException {
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        PrintStream before = System.err;
        System.setErr(new PrintStream(log, true, UTF_8));
        try {
            new BackgroundLoop("sweeper", () -> switch (rounds.incrementAndGet()) {
                        case 1, 2 -> throw new IllegalStateException("broken");
                        case 3 -> throw new StackOverflowError();
                        case 4 -> throw new InterruptedException();
                        default -> BackgroundLoop.END;
                    })
                    .start()
                    .join();
        } finally {
            System.setErr(before);
        }

        assertEquals(5, rounds.get());
        assertEquals(
                1,
                log.toString(UTF_8)
                        .lines()
                        .filter(line -> line.contains("broken"))
                        .count());
        assertTrue(log.toString(UTF_8).contains("sweeper has failed"));
    }

    /// The build fails this test if the loop or the guard reports the exception.
    @Test
    void aNodeThatDrainsIsNoFailure() throws InterruptedException {
        var refusal = RuntimeClosed.refusalOf(new NodeId("a"));

        new ErrorGuard("the work").failed(refusal);
        new BackgroundLoop("reporter", () -> {
                    if (rounds.incrementAndGet() == 1) {
                        throw refusal;
                    }
                    return BackgroundLoop.END;
                })
                .start()
                .join();

        assertEquals(2, rounds.get());
    }

    @Test
    void noWakeUpIsLost() throws InterruptedException {
        try (BackgroundLoop loop = new BackgroundLoop("sleeper", () -> {
                    rounds.incrementAndGet();
                    begun.release();
                    return DAY;
                })
                .startAfter(DAY)) {
            for (int each = 0; each < 1000; each++) {
                loop.wake();
                begun.acquire();
            }
        }
        assertEquals(1000, rounds.get());
    }

    @Test
    void closingEndsItEvenIfTheRoundSwallowsTheInterrupt() throws InterruptedException {
        BackgroundLoop loop = new BackgroundLoop("careless", () -> {
                    rounds.incrementAndGet();
                    begun.release();
                    assertThrows(InterruptedException.class, () -> Thread.sleep(DAY));
                    return DAY;
                })
                .start();
        begun.acquire();

        loop.close();
        loop.join();

        assertEquals(1, rounds.get());
    }
}
