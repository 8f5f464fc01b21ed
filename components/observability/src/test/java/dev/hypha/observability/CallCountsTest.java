package dev.hypha.observability;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import org.junit.jupiter.api.Test;

final class CallCountsTest {
    private static final int THREADS = 100;
    private static final int INCREMENTS = 20_000;

    private final CallCounts counts = new CallCounts();

    private List<Thread> start(ThreadFactory factory, CountDownLatch begin) {
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < THREADS; i++) {
            Thread thread = factory.newThread(() -> {
                try {
                    begin.await();
                } catch (InterruptedException e) {
                    throw new IllegalStateException(e);
                }
                for (int k = 0; k < INCREMENTS; k++) {
                    counts.increment(CallCounts.SPAWNED);
                    if ((k & 1) == 0) {
                        counts.increment(CallCounts.EXECUTED);
                    }
                }
            });
            thread.start();
            threads.add(thread);
        }
        return threads;
    }

    /// There are more threads than copies, so most share one.
    @Test
    void noIncrementIsLostOrCountedTwice() throws InterruptedException {
        CountDownLatch begin = new CountDownLatch(1);
        List<Thread> threads = new ArrayList<>(start(Thread.ofPlatform().factory(), begin));
        threads.addAll(start(Thread.ofVirtual().factory(), begin));
        begin.countDown();
        long seen = 0;
        for (Thread each : threads) {
            long now = counts.sum(CallCounts.SPAWNED);
            assertTrue(now >= seen, () -> "a sum decreased to " + now);
            seen = now;
            each.join();
        }
        long all = 2L * THREADS * INCREMENTS;
        assertEquals(all, counts.sum(CallCounts.SPAWNED));
        assertEquals(all / 2, counts.sum(CallCounts.EXECUTED));
        assertEquals(0, counts.sum(CallCounts.STARTED));
    }
}
