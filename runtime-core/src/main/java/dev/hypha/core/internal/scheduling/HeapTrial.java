package dev.hypha.core.internal.scheduling;

import java.util.concurrent.TimeUnit;

/// Tests with a few more calls whether calls are what has filled the heap. It may as well be a model that they share,
/// or the application's cache. Not thread-safe.
public final class HeapTrial {
    /// What a trial has shown.
    public enum Result {
        OPEN,
        THEIRS,
        NOT_THEIRS
    }

    /// The time that new calls get to allocate.
    private static final long SETTLE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Readings.HeapBytes before;
    private final int callsBefore;
    private final int more;
    private final long noticed;
    private long lastUsed;
    private long begun;
    private boolean hasBegun;

    /// Begins a trial, before further calls start.
    ///
    /// @param bytesOfEach what each call would take
    public HeapTrial(Readings.HeapBytes before, int calls, long bytesOfEach) {
        this.before = before;
        this.callsBefore = calls;
        this.more = callsBeside(calls);
        this.noticed = more * bytesOfEach / 8; // little, as other functions may have much of the growth
    }

    /// How many more calls a trial needs while so many run.
    static int callsBeside(int calls) {
        return Math.max(1, calls / 8);
    }

    /// How many more calls it needs.
    public int more() {
        return more;
    }

    public Result read(Readings.HeapBytes heap, int calls, long now) {
        if (Math.abs(heap.live() - before.live()) > noticed) {
            return Result.THEIRS;
        }
        if (!hasBegun) {
            hasBegun = calls >= callsBefore + more;
            begun = now;
        }
        // Only a collection tells their new objects from the garbage of others.
        boolean isKnown = heap.used() < lastUsed || Math.abs(heap.used() - before.used()) <= noticed;
        lastUsed = heap.used();
        return isKnown && now - begun >= SETTLE_NANOS ? Result.NOT_THEIRS : Result.OPEN;
    }
}
