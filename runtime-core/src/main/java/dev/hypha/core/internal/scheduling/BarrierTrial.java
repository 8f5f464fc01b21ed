package dev.hypha.core.internal.scheduling;

import java.util.concurrent.TimeUnit;

/// Tests whether the calls that have filled their [HeapShare] wait for the rest of their batch, as at a barrier: it
/// lets that rest start if all of it fits. Once for each batch, because the caller may hold back many more calls. Not
/// thread-safe.
final class BarrierTrial {
    /// How long no call must have ended.
    static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(3);

    private int calls;
    private int toStart;

    void beginIfAllFit(int running, int waiting, HeapShare heap) {
        if (!hasBegun() && waiting > 0 && running + waiting <= heap.fittingOnce()) {
            calls = running + waiting;
            toStart = waiting;
        }
    }

    boolean hasBegun() {
        return calls > 0;
    }

    boolean needsCalls() {
        return toStart > 0;
    }

    void granted() {
        toStart = Math.max(0, toStart - 1);
    }

    /// Takes the end of a call. If the last one did not have to wait like the first ones, they have waited for it.
    ///
    /// @param beside how many ran when it began
    /// @return the number of calls that are proven to need each other, or 0
    int ended(long nanos, int beside) {
        toStart = 0;
        return beside == calls && nanos < SILENCE_NANOS ? calls : 0;
    }

    void reset() {
        calls = toStart = 0;
    }
}
