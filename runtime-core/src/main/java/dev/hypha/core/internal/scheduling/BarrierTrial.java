package dev.hypha.core.internal.scheduling;

import java.util.concurrent.TimeUnit;

/// Starts the rest of a batch whose calls have filled their [HeapShare], and seem to wait for that rest at a latch or a
/// barrier. Once until calls end, because they may as well wait for a resource, and more may keep arriving. Not
/// thread-safe.
final class BarrierTrial {
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private boolean hasBegun;
    private int toStart;

    /// @param room how many more calls the heap would just hold
    /// @param silence for how long no call has ended
    void beginIfDue(FunctionProfile function, int room, long silence, Readings readings) {
        int waiting = function.waiting;
        if (!hasBegun
                && silence >= SILENCE_NANOS
                && waiting > 0
                && waiting <= room
                && readings.shareBlocker(function)) {
            hasBegun = true;
            toStart = waiting;
        }
    }

    boolean needsCalls() {
        return toStart > 0;
    }

    void granted() {
        toStart = Math.max(0, toStart - 1);
    }

    /// Takes the end of a call.
    ///
    /// @param isWithinLimit whether the others are within their limit again
    void ended(boolean isWithinLimit) {
        toStart = 0;
        hasBegun &= !isWithinLimit;
    }
}
