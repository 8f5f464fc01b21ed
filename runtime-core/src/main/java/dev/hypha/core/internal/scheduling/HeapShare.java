package dev.hypha.core.internal.scheduling;

import java.util.concurrent.TimeUnit;

/// Estimates how many calls of a function the heap holds, by how much it has grown since they began to pile up. What
/// was
/// in it before, such as the application's cache, is not theirs. Not thread-safe.
final class HeapShare {
    /// The part of the free heap that calls may fill. The rest is for garbage, and for what they have yet to allocate.
    private static final double SHARE = 0.55;

    private static final double SHARE_MAX = 0.85;
    private static final long TRIAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private Readings.HeapBytes heap = new Readings.HeapBytes(0, 0, 1);
    private long liveBefore;
    private long usedBefore;
    private int calls;

    // A few more calls show whether the growth is theirs.
    private boolean isTried;
    private long trialBegan;
    private long trialUsed;
    private int trialCalls;

    /// Counts growth from now on.
    void begin(long used) {
        liveBefore = usedBefore = used;
        calls = 0;
        trialCalls = 0;
        isTried = false;
    }

    /// @param running the most calls that have run at once since the last reading
    void read(Readings.HeapBytes now, int running) {
        heap = now;
        liveBefore = Math.min(liveBefore, now.live());
        usedBefore = Math.min(usedBefore, now.used());
        calls = Math.max(calls, running);
    }

    /// Forgets that so many calls have run, because they did not fit.
    void overflowedWith(int ran) {
        calls = ran / 2;
    }

    /// How many fit, but at least as many as have run.
    int fitting() {
        return fitting(SHARE, liveBefore, heap.live());
    }

    /// How many fit even if none of the new objects is garbage.
    int surelyFitting() {
        return fitting(SHARE, usedBefore, heap.used());
    }

    /// With more than these, the heap would be full.
    int barelyFitting() {
        return fitting(SHARE_MAX, liveBefore, heap.live());
    }

    private int fitting(double share, long before, long now) {
        return Math.max(calls, (int) (Math.max(1, calls) * share * (heap.max() - before) / Math.max(1, now - before)));
    }

    /// Tests once whether something else has filled the heap, such as the arguments of the calls that wait.
    ///
    /// @return how many more calls to start for that
    int trial(long now) {
        if (!isTried) {
            isTried = true;
            trialBegan = now;
        } else if (trialCalls >= 0 && now - trialBegan >= TRIAL_NANOS) {
            if (trialCalls == 0) {
                trialBegan = now;
                trialUsed = heap.used();
                trialCalls = calls;
                return Math.max(1, calls / 8);
            }
            boolean isTheirs =
                    calls == trialCalls || 4 * Math.abs(heap.used() - trialUsed) > (calls - trialCalls) * bytesOfEach();
            trialCalls = -1;
            if (!isTheirs) {
                begin(heap.used());
            }
        }
        return 0;
    }

    private long bytesOfEach() {
        return (heap.live() - liveBefore) / Math.max(1, calls);
    }

    String describe() {
        long kilobytes = Math.ceilDiv(bytesOfEach(), 1024);
        return "each takes about " + (kilobytes < 2048 ? kilobytes + " KB" : kilobytes / 1024 + " MB") + " of the heap";
    }
}
