package dev.hypha.core.internal.scheduling;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/// Decides when the calls of a function are so quick that they need no [ConcurrencyLimit], and notices when that ends.
/// A batch that is run again skips its first inputs, and then meets real work.
///
/// Guarded by the limit's monitor. The public methods are thread-safe, and take no lock while calls stay quick.
public final class QuickCalls {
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

    private final ConcurrencyLimit limit;
    volatile boolean needTurns;

    /// The calls without a turn.
    private final AtomicInteger running = new AtomicInteger();
    private volatile int runningMax;
    private int few;
    private boolean mayPileUp;
    private boolean areParents;
    private int row;

    /// May lose increments.
    private int counted;

    QuickCalls(ConcurrencyLimit limit, boolean needTurns) {
        this.limit = limit;
        this.needTurns = needTurns;
    }

    /// Whether the limit applies.
    public boolean needTurns() {
        return needTurns;
    }

    /// Whether a call without a turn must [#begin] and [#end].
    ///
    /// @param sequence its number at its caller
    public boolean counts(long sequence) {
        return !needTurns && (counted < EXACT_CALLS || (sequence * GOLDEN_RATIO) >>> (Long.SIZE - SAMPLE_BITS) == 0);
    }

    /// Counts a call that begins without a turn.
    public void begin() {
        boolean isExact = counted < EXACT_CALLS;
        if (isExact) {
            counted++;
        }
        if (running.incrementAndGet() > (isExact ? runningMax : (runningMax >> SAMPLE_BITS) + SAMPLED_SPARE)) {
            piledUp();
        }
    }

    public void end() {
        running.decrementAndGet();
    }

    /// Takes the time of a call that had a turn.
    ///
    /// @param others how many with a turn still run
    void endedWithTurn(long nanos, int others, int processors) {
        if (nanos >= QUICK_NANOS) {
            wasSlow();
            return;
        }
        row = Math.min(row + 1, ROW);
        few = processors + SPARE;
        runningMax = mayPileUp && !areParents ? Integer.MAX_VALUE : few;
        if (row == ROW && others + running.get() <= processors && !limit.hadFullHeap()) {
            needTurns = false;
        }
    }

    /// If the next calls are quick too, they only wait a moment, as for a cache, and any number may do so.
    private void piledUp() {
        synchronized (limit) {
            if (!needTurns) {
                needTurns = mayPileUp = true;
                row = 0;
                limit.forgetTimes();
            }
        }
    }

    /// Quick parents show nothing about the next ones, whose trees may be larger.
    void neverPileUp() {
        synchronized (limit) {
            areParents = true;
            runningMax = few;
        }
    }

    /// Lets the limit apply again, because a call was not quick.
    public void limitAgain() {
        synchronized (limit) {
            needTurns = true;
            wasSlow();
        }
    }

    private void wasSlow() {
        row = 0;
        mayPileUp = false;
        counted = 0;
    }
}
