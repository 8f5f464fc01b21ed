package dev.hypha.durable.internal.worker;

import java.util.concurrent.TimeUnit;

/// Lets the queue of a function with `@OwnProcess` keep its turn for a while. If such queues alternated, each call
/// could end one child JVM and start another. Not thread-safe.
final class ProcessTurn {
    private static final long NANOS = TimeUnit.SECONDS.toNanos(5);

    private boolean lasts;
    private long begunNanos;

    /// Called for each claim. The one after the end of a turn begins the next.
    boolean goesOn(long now) {
        if (!lasts) {
            begunNanos = now;
        }
        lasts = now - begunNanos < NANOS;
        return lasts;
    }
}
