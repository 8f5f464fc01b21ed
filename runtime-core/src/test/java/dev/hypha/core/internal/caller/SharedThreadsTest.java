package dev.hypha.core.internal.caller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class SharedThreadsTest {
    @Test
    void tasksThatWaitForLaterOnesOrFailHoldUpNoOther() throws InterruptedException {
        SharedThreads threads = new SharedThreads();
        int count = 500;
        CountDownLatch begun = new CountDownLatch(count);
        Semaphore ended = new Semaphore(0);
        threads.add(() -> {
            Thread.currentThread().setUncaughtExceptionHandler((_, _) -> {});
            throw new IllegalStateException("a task fails");
        });
        threads.add(() -> Thread.currentThread().interrupt());
        for (int task = 0; task < count; task++) {
            threads.add(() -> {
                begun.countDown();
                try {
                    begun.await();
                    ended.release();
                } catch (InterruptedException e) {
                    throw new AssertionError(e);
                }
            });
        }
        threads.start();
        ended.acquire(count);
        assertEquals(0, begun.getCount());
    }
}
