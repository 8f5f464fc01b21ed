package dev.hypha.core.internal.scheduling;

/// What a call that has left the queue does at the moment of a sample.
public enum Activity {
    /// Its function has not begun yet.
    STARTS,
    COMPUTES,
    /// It computes, and calls `pause()`. So it may be a loop that waits for another call to start.
    COMPUTES_WITH_PAUSES,
    /// It sleeps, or waits for input or a lock.
    WAITS,
    /// It waits for other calls, which must get its processor.
    WAITS_FOR_CALLS;

    public boolean computes() {
        return this == COMPUTES || this == COMPUTES_WITH_PAUSES;
    }
}
