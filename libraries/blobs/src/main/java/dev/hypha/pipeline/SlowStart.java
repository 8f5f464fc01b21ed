package dev.hypha.pipeline;

import java.time.Duration;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/// Limits the calls of a step until the size of a result is known. Workers that are still loading classes would
/// otherwise collect hundreds of calls, whose results then arrive at once.
final class SlowStart {
    private static final int CALLS_MIN = 16;
    private static final int CALLS_PER_PROCESSOR = 2;
    private static final Duration LOOK = Duration.ofMillis(1);

    private final IntSupplier processors;
    private final LongSupplier running;
    private final Duration patience;
    private long limit = CALLS_MIN;

    /// @param processors those of all workers
    /// @param running the calls that have no outcome yet
    /// @param patience after so long without an outcome the limit doubles, because calls that wait need no
    ///     processor
    SlowStart(IntSupplier processors, LongSupplier running, Duration patience) {
        this.processors = processors;
        this.running = running;
        this.patience = patience;
    }

    /// Whether a further call may begin. If not, an outcome is there to be read.
    ///
    /// @param unread the calls whose outcomes the step has not read
    boolean admits(int unread) throws InterruptedException {
        if (unread >= limit) {
            limit = Math.max(limit, (long) CALLS_PER_PROCESSOR * processors.getAsInt());
        }
        long since = System.nanoTime();
        while (unread >= limit) {
            if (running.getAsLong() < unread) {
                return false;
            } else if (System.nanoTime() - since >= patience.toNanos()) {
                limit *= 2;
            } else {
                Thread.sleep(LOOK);
            }
        }
        return true;
    }
}
