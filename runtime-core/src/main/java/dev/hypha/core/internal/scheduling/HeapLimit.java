package dev.hypha.core.internal.scheduling;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;

/// How many calls of a function may run at once after the heap was full. The limit grows while calls wait for it, also
/// if none ends, because they may wait for each other.
final class HeapLimit {
    private static final int NONE = Integer.MAX_VALUE;
    private static final long QUICK_GROWTH_NANOS = MILLISECONDS.toNanos(500);
    private static final long SLOW_GROWTH_NANOS = SECONDS.toNanos(10);
    private static final long FORGOTTEN_NANOS = MINUTES.toNanos(10);

    private volatile int calls = NONE;
    private boolean isLikelyCause;
    private long changed;
    private long needed;

    boolean isSet() {
        return calls != NONE;
    }

    int calls() {
        return calls;
    }

    /// @param gotError whether a call of this function got the error, which makes it the likely cause
    void halve(int running, boolean gotError, long now) {
        isLikelyCause = gotError || (isLikelyCause && isSet());
        calls = Math.max(1, Math.min(calls, running) / 2);
        changed = now;
        needed = now;
    }

    /// @param isReached whether as many calls run as may
    /// @param heapHasRoom whether at least half of the heap is free
    void tick(boolean isReached, boolean heapHasRoom, long now) {
        if (!isReached) {
            if (now - needed >= FORGOTTEN_NANOS) {
                calls = NONE;
            }
            return;
        }
        needed = now;
        boolean isQuick = heapHasRoom || !isLikelyCause;
        if (now - changed >= (isQuick ? QUICK_GROWTH_NANOS : SLOW_GROWTH_NANOS)) {
            int before = calls;
            calls = before + Math.max(1, before / (isQuick ? 4 : 16));
            changed = now;
        }
    }
}
