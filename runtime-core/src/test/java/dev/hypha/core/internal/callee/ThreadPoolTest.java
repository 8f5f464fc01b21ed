package dev.hypha.core.internal.callee;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// When pooled threads end, and whose interrupts they get.
@Timeout(60)
class ThreadPoolTest {
    @Test
    void anInterruptReachesOnlyItsOwnCall() throws InterruptedException {
        ThreadPool pool = new ThreadPool("pooled", Duration.ofHours(1));
        PooledThread thread = pool.borrow("first");
        thread.interruptFor("first");
        assertEquals(
                true,
                CompletableFuture.supplyAsync(thread::isInterrupted, thread::execute)
                        .join());
        thread.release("first");

        assertSame(thread, pool.borrow("second"));
        thread.interruptFor("first");
        assertEquals(
                false,
                CompletableFuture.supplyAsync(thread::isInterrupted, thread::execute)
                        .join());
        pool.close();
        thread.release("second");
        thread.join();
    }

    @Test
    void anIdleThreadEndsAndABorrowedOneStays() throws InterruptedException {
        ThreadPool pool = new ThreadPool("pooled", Duration.ofMillis(1));
        PooledThread borrowed = pool.borrow("first");
        PooledThread idle = pool.borrow("second");
        idle.release("second");
        idle.join();
        assertSame(
                borrowed,
                CompletableFuture.supplyAsync(Thread::currentThread, borrowed::execute)
                        .join());
        borrowed.release("first");
    }

    @Test
    void afterAFullHeapOnlyNewThreadsAreReused() throws InterruptedException {
        ThreadPool pool = new ThreadPool("pooled", Duration.ofHours(1));
        PooledThread idle = pool.borrow("first");
        PooledThread busy = pool.borrow("second");
        idle.release("first");

        pool.retireAll();
        idle.join();
        busy.release("second");
        busy.join();

        PooledThread next = pool.borrow("third");
        next.release("third");
        assertEquals(next, pool.borrow("fourth"));
        next.release("fourth");
        pool.close();
    }
}
