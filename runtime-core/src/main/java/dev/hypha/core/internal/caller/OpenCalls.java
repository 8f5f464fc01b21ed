package dev.hypha.core.internal.caller;

import java.util.concurrent.atomic.AtomicLongArray;

/// Numbers the calls that a node spawns, and counts those that have no outcome, wherever they are. A search of the
/// tables would
/// miss those that are not written yet, or move from one table to another. Thread safe.
public final class OpenCalls {
    // Calls mostly begin on one CPU and end on another, so each counter has its own cache line.
    private static final int BEGUN = 16;
    private static final int ENDED = 32;
    private static final int NUMBER = BEGUN + 1;

    private final AtomicLongArray counters = new AtomicLongArray(48);

    /// Returns the number of a new task.
    public long nextNumber() {
        return counters.incrementAndGet(NUMBER);
    }

    public long lastNumber() {
        return counters.get(NUMBER);
    }

    public void begin() {
        counters.incrementAndGet(BEGUN);
    }

    public void end() {
        counters.incrementAndGet(ENDED);
    }

    /// It may be too high while calls begin and end, but never too low.
    public long count() {
        long endedBefore = counters.get(ENDED);
        return counters.get(BEGUN) - endedBefore;
    }
}
