package dev.hypha.core;

import java.util.concurrent.atomic.LongAdder;

/// Counts the calls that a node has spawned and that have no outcome, wherever they are. A search of the tables would
/// miss those that are not written yet, or move from one table to another. Thread safe.
final class OpenCalls {
    private final LongAdder begun = new LongAdder();
    private final LongAdder ended = new LongAdder();

    void begin() {
        begun.increment();
    }

    void end() {
        ended.increment();
    }

    /// It may be too high while calls begin and end, but never too low.
    long count() {
        long endedBefore = ended.sum();
        return begun.sum() - endedBefore;
    }
}
