package dev.hypha.blobs.internal;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.Await;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class DecodingBudgetTest {
    private final AtomicLong heapRoom = new AtomicLong();
    private DecodingBudget budget = new DecodingBudget(100, 100, Duration.ofDays(1), heapRoom::get);

    private boolean read(String reader, String value, int bytes) throws InterruptedException {
        budget.acquire(reader, new ValueKey(value, "", bytes, false));
        budget.loaded();
        return true;
    }

    private Future<Boolean> waiting(String reader, int bytes) {
        FutureTask<Boolean> task = new FutureTask<>(() -> read(reader, "of " + reader, bytes));
        Thread thread = Thread.startVirtualThread(task);
        Await.until(() -> thread.getState() == Thread.State.TIMED_WAITING);
        return task;
    }

    @Test
    void onlyANewReaderOfANewValueWaits() throws Exception {
        read("a", "large", 500);
        Future<Boolean> next = waiting("b", 1);
        read("a", "second", 500);
        read("c", "large", 500);
        budget.release("a");
        assertFalse(next.isDone());
        budget.release("c");
        assertTrue(next.get());
    }

    @Test
    void anInterruptedReaderLetsTheNextOnePass() throws Exception {
        read("a", "first", 60);
        Future<Boolean> large = waiting("b", 60);
        Future<Boolean> small = waiting("c", 10);
        large.cancel(true);
        assertTrue(small.get());
    }

    @Test
    void aParentDoesNotHoldUpItsChildrenForGood() throws Exception {
        read("parent", "first", 100);
        Future<Boolean> child = waiting("child", 100);
        heapRoom.set(100);
        assertTrue(child.get());

        budget = new DecodingBudget(100, 100, Duration.ofMillis(1), () -> 0);
        read("parent", "first", 100);
        assertTrue(read("child", "second", 100));
    }

    @Test
    void longCallsPassUpToTheCeilingThoughTheHeapLooksFull() throws Exception {
        budget = new DecodingBudget(100, 500, Duration.ofDays(1), () -> 0);
        for (int i = 0; i < 10; i++) {
            read("call " + i, "value " + i, 50);
        }
        Future<Boolean> next = waiting("next", 50);
        budget.release("call 0");
        assertTrue(next.get());
    }

    @Test
    void aCommonValueLetsNobodyPassWithOthers() throws Exception {
        read("a", "common", 10);
        read("b", "common", 10);
        read("a", "own", 90);
        Future<Boolean> next = waiting("b", 90);
        budget.release("a");
        assertTrue(next.get());
    }
}
