package dev.hypha.core.internal.scheduling;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/// Decides when the calls of a function are so quick that they need no [ConcurrencyLimit], and notices when that ends.
/// A batch that is run again skips its first inputs, and then meets real work.
///
/// Guarded by the limit, except for [#counts], [#begin] and [#end].
final class QuickCalls {
    private static final long QUICK_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final int ROW = 16;

    /// More calls than processors and these are in the function only if they block.
    private static final int SPARE = 6;

    /// The shared counter would cost empty calls a twentieth of their throughput. After so many, one in 16 is counted.
    private static final int EXACT_CALLS = 100_000;
    private static final int SAMPLE_BITS = 4;
    private static final int SAMPLED_SPARE = 3;

    /// Spreads the sample, as a loop may spawn its functions in turn.
    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

    /// The calls without a turn.
    private final AtomicInteger running = new AtomicInteger();
    private volatile int runningMax;
    private boolean mayPileUp;
    private int row;

    /// May lose increments.
    private int counted;

    /// Whether a call must [#begin] and [#end].
    ///
    /// @param sequence its number at its caller
    boolean counts(long sequence) {
        return counted < EXACT_CALLS || (sequence * GOLDEN_RATIO) >>> (Long.SIZE - SAMPLE_BITS) == 0;
    }

    /// Counts a call that begins without a turn.
    ///
    /// @return whether such calls pile up
    boolean begin() {
        if (counted < EXACT_CALLS) {
            counted++;
            return running.incrementAndGet() > runningMax;
        }
        return running.incrementAndGet() > (runningMax >> SAMPLE_BITS) + SAMPLED_SPARE;
    }

    void end() {
        running.decrementAndGet();
    }

    /// Takes the time of a call that had a turn.
    ///
    /// @param others how many with a turn still run
    /// @return whether further calls need none
    boolean areQuick(long nanos, int others, int processors) {
        if (nanos >= QUICK_NANOS) {
            wasSlow();
            return false;
        }
        row = Math.min(row + 1, ROW);
        runningMax = mayPileUp ? Integer.MAX_VALUE : processors + SPARE;
        return row == ROW && others + running.get() <= processors;
    }

    /// If the next calls are quick too, they only wait a moment, as for a cache, and any number may do so.
    void piledUp() {
        row = 0;
        mayPileUp = true;
    }

    void wasSlow() {
        row = 0;
        mayPileUp = false;
        counted = 0;
    }
}
