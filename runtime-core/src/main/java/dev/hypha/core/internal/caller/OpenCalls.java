package dev.hypha.core.internal.caller;

import java.util.concurrent.atomic.LongAdder;

/// Counts the calls that a node has spawned and that have no outcome, wherever they are. A search of the tables would
/// miss those that are not written yet, or move from one table to another. Thread safe.
public final class OpenCalls {
    private final LongAdder begun = new LongAdder();
    private final LongAdder ended = new LongAdder();

    public void begin() {
        begun.increment();
    }

    public void end() {
        ended.increment();
    }

    /// It may be too high while calls begin and end, but never too low.
    public long count() {
        long endedBefore = ended.sum();
        return begun.sum() - endedBefore;
    }
}
