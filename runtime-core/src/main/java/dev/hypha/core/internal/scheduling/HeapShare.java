package dev.hypha.core.internal.scheduling;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Estimates how many calls of a function the heap holds, by how much it has grown since they began to pile up.
/// What was in it before, such as the application's cache, is not theirs. Not thread-safe.
///
/// A pooled thread may keep its memory after its call. Such calls count since their first batch, and only new threads
/// can show what they take.
final class HeapShare {
    /// The part of the free heap that calls may fill. The rest is for garbage, and for what they have yet to allocate.
    private static final double SHARE = 0.55;

    private static final double SHARE_WITH_GARBAGE = 0.65;
    private static final double SHARE_MAX = 0.95;
    private static final double SHARE_OF_REPEATS = 0.7;
    private static final long TRIAL_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final int SETTLING_READINGS = 3;
    private static final int TRIAL_DOUBLINGS_MAX = 7;

    private final boolean pooled;
    private Readings.HeapBytes heap = new Readings.HeapBytes(0, 0, 1);
    private long liveBefore;
    private long usedBefore;
    private int calls;

    /// Follows [#calls] with the delay of a few readings.
    private double settledCalls;

    private @Nullable HeapTrial trial;
    private int lent;
    private int confirmations;
    private long confirmed;

    HeapShare(boolean pooled) {
        this.pooled = pooled;
    }

    /// Counts growth from now on, unless what is in the heap may be of earlier calls.
    void renew(long used) {
        if (!isTheirs() && !(pooled && calls > 0)) {
            begin(used);
        }
    }

    private void begin(long used) {
        liveBefore = usedBefore = used;
        calls = 0;
        settledCalls = 0;
        trial = null;
        confirmations = 0;
        lent = 0;
    }

    /// @param running the most calls that have run at once since the last reading
    void read(Readings.HeapBytes now, int running) {
        heap = now;
        liveBefore = Math.min(liveBefore, now.live());
        usedBefore = Math.min(usedBefore, now.used());

        settledCalls += calls == 0 ? running : (calls - settledCalls) / SETTLING_READINGS;
        calls = Math.max(calls, running);
    }

    /// Forgets that so many calls have run, because they did not fit.
    void overflowedWith(int ran) {
        calls = ran / 2;
    }

    int fitting() {
        int byLive = fitting(SHARE, liveBefore, heap.live());
        // Blocked calls cause no collection, so their objects may fill the whole young generation unnoticed.
        boolean isFilling = heap.live() - liveBefore > SHARE / 3 * (heap.max() - liveBefore);
        return (isFilling
                        ? Math.min(byLive, Math.max(calls, fitting(SHARE_WITH_GARBAGE, liveBefore, heap.used())))
                        : byLive)
                - lent;
    }

    /// How many fit even if none of the new objects is garbage.
    private int surelyFitting() {
        return withoutNewest(fitting(SHARE, usedBefore, heap.used()));
    }

    /// Lowers a number of calls that seem to fit, because those that have just started may not have allocated yet.
    private int withoutNewest(int fitting) {
        return settledCalls >= 0.9 * calls ? fitting : (int) (fitting * settledCalls / calls);
    }

    /// Whether more calls like the running ones would just fit, if the new objects are garbage.
    boolean holds(int running, int more) {
        return (long) fitting(1, liveBefore, heap.live()) * running / Math.max(1, calls) >= running + more;
    }

    /// How many may run until the next reading: those that fit even if nothing is garbage, or else a few more.
    int fittingOnce() {
        return Math.max(
                fitting(SHARE_MAX, liveBefore, heap.used()),
                Math.min(calls + 1 + calls / 50, fitting(1, liveBefore, heap.live())));
    }

    /// How many may run until the next reading, without filling more than their share if they allocate at once.
    int fittingNext() {
        return Math.min(withoutNewest(fitting()), Math.max(surelyFitting(), 2 * calls));
    }

    /// With more than these, the heap would be full.
    int barelyFitting() {
        return isTheirs() ? fitting(SHARE_MAX, liveBefore, heap.live()) : Integer.MAX_VALUE;
    }

    private int fitting(double share, long before, long now) {
        return (int) (Math.max(1, calls) * share * (heap.max() - before) / Math.max(1, now - before));
    }

    /// @param beyond how many calls run besides those of the limit
    LimitPeriod.Heap estimate(int limit, int beyond, long now) {
        int fitting = fitting();
        return new LimitPeriod.Heap(
                fitting - beyond,
                withoutNewest(fitting) - beyond,
                surelyFitting() - beyond,
                calls - beyond,
                isTrialDue(limit + beyond, now) ? HeapTrial.callsBeside(limit + beyond) : 0);
    }

    /// Whether it is time for a [HeapTrial], and its calls would fit in any case.
    private boolean isTrialDue(int limit, long now) {
        return trial == null
                && (confirmations == 0 || now - confirmed >= TRIAL_PAUSE_NANOS << confirmations)
                && fitting(isTheirs() ? SHARE_OF_REPEATS : SHARE_MAX, liveBefore, heap.live()) > limit + limit / 8;
    }

    /// Begins a trial, and returns how many more calls to start for it.
    ///
    /// @param takesBack whether its calls are too many if they take memory
    int beginTrial(int limit, boolean takesBack) {
        HeapTrial begun = new HeapTrial(heap, limit, bytesOfEach());
        trial = begun;
        lent = takesBack && !pooled ? begun.more() : 0;
        return begun.more();
    }

    /// Evaluates the trial, if there is one.
    ///
    /// @return by how much the limit must go back
    int judge(int running, long now) {
        HeapTrial.Result result = trial == null ? HeapTrial.Result.OPEN : trial.read(heap, running, now);
        if (result == HeapTrial.Result.NOT_THEIRS) {
            begin(heap.used());
            read(heap, running);
        } else if (result == HeapTrial.Result.THEIRS) {
            trial = null;
            confirmations = Math.min(confirmations + 1, TRIAL_DOUBLINGS_MAX);
            confirmed = now;
            return lent;
        }
        return 0;
    }

    /// Whether a trial has shown that the calls take the memory.
    boolean isTheirs() {
        return confirmations > 0;
    }

    private long bytesOfEach() {
        return (heap.live() - liveBefore) / Math.max(1, calls);
    }

    String describe() {
        long kilobytes = Math.ceilDiv(bytesOfEach(), 1024);
        return "each takes about " + (kilobytes < 2048 ? kilobytes + " KB" : kilobytes / 1024 + " MB") + " of the heap";
    }
}
