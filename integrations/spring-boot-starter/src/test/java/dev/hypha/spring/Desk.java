package dev.hypha.spring;

import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import java.util.concurrent.CountDownLatch;

/// Functions that tell where they run.
class Desk {
    final CountDownLatch entered = new CountDownLatch(1);
    final CountDownLatch released = new CountDownLatch(1);
    volatile String holder;

    @DistributedFunction(idempotent = true)
    static String where() {
        return TaskContext.current().node().name();
    }

    @DistributedFunction(idempotent = true)
    String hold() throws InterruptedException {
        holder = where();
        entered.countDown();
        released.await();
        return where();
    }
}
