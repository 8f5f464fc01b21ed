package dev.hypha.testkit.internal.mix;

import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/// Functions that show where and for how long their attempts run, in memory that simulated nodes share.
public final class AttemptFunctions {
    private static final List<String> NODES = new CopyOnWriteArrayList<>();
    private static final AtomicInteger SLEEPING = new AtomicInteger();

    private AttemptFunctions() {}

    /// The nodes on which the attempts have begun so far.
    public static List<String> nodes() {
        return List.copyOf(NODES);
    }

    /// Whether an attempt of [#sleepsAtFirst] still sleeps.
    public static boolean sleeps() {
        return SLEEPING.get() > 0;
    }

    private static boolean beginsFirst() {
        NODES.add(TaskContext.current().node().name());
        return TaskContext.current().attempt() == 1;
    }

    /// Throws in its first attempt.
    @DistributedFunction(idempotent = true)
    public static void throwsAtFirst() {
        if (beginsFirst()) {
            throw new IllegalStateException("the first attempt");
        }
    }

    /// Sleeps for an hour in its first attempt.
    @DistributedFunction(idempotent = true)
    public static void sleepsAtFirst() throws InterruptedException {
        if (beginsFirst()) {
            SLEEPING.incrementAndGet();
            try {
                Thread.sleep(Duration.ofHours(1));
            } finally {
                SLEEPING.decrementAndGet();
            }
        }
    }

    /// Returns its deadline, by the clock that simulated nodes share.
    @DistributedFunction
    public static long deadline() {
        return System.nanoTime()
                + TaskContext.current().remaining().orElseThrow().toNanos();
    }
}
