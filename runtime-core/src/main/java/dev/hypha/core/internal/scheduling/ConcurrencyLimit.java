package dev.hypha.core.internal.scheduling;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Gives turns to as many calls of one function as its [LimitEstimate] allows on a node. It does not apply to a
/// function whose calls are [quick][QuickCalls]. Thread-safe.
public final class ConcurrencyLimit {
    private static final long SINGLE_NANOS = MILLISECONDS.toNanos(10);
    private static final int EXTRA_MAX = 8;

    private final QuickCalls quick = new QuickCalls();
    private final LimitEstimate estimate;
    private volatile boolean applies;
    private volatile boolean isWatched;

    /// The turns that the estimate does not count.
    private int extra;

    /// @param pooled whether the calls run on pooled threads
    ConcurrencyLimit(boolean applies, boolean pooled) {
        this.applies = applies;
        this.estimate = new LimitEstimate(pooled);
    }

    /// Whether calls need a [Turn].
    public boolean applies() {
        return applies;
    }

    /// Lets the limit apply again, because a call was not quick.
    public synchronized void applyAgain() {
        applies = true;
        quick.wasSlow();
    }

    /// Whether a call without a turn must be counted, by its number at its caller.
    public boolean countsQuickCall(long sequence) {
        return !applies && quick.counts(sequence);
    }

    /// Counts such a call until [#endQuickCall].
    public void beginQuickCall() {
        if (quick.begin()) {
            applyToPile();
        }
    }

    public void endQuickCall() {
        quick.end();
    }

    private synchronized void applyToPile() {
        if (!applies) {
            applies = true;
            quick.piledUp();
            estimate.forgetTimes();
        }
    }

    // ---- calls

    /// The place of one call within the limit.
    public final class Turn {
        private final boolean isExtra;
        private int beside;
        private boolean hasBegun;
        private boolean isOver;
        private long began;

        private Turn(boolean isExtra) {
            this.isExtra = isExtra;
        }

        /// Records that the function begins.
        public void begin(long now) {
            synchronized (ConcurrencyLimit.this) {
                if (!isOver && !hasBegun && !isExtra) {
                    hasBegun = true;
                    began = now;
                    beside = estimate.began();
                }
            }
        }

        public long beganNanos() {
            synchronized (ConcurrencyLimit.this) {
                return began;
            }
        }

        /// Gives the place back, at most once.
        public void end(long now) {
            synchronized (ConcurrencyLimit.this) {
                if (!isOver) {
                    isOver = true;
                    if (isExtra) {
                        extra--;
                    } else if (hasBegun) {
                        ended(now - began, beside, now);
                    } else {
                        estimate.withdrawn();
                    }
                }
            }
        }
    }

    private void ended(long nanos, int beside, long now) {
        estimate.ended(nanos, beside, now);
        if (quick.areQuick(nanos, estimate.begun(), estimate.processors()) && !hadFullHeap()) {
            applies = false;
        }
    }

    /// Gives a new call a turn without the queue's lock, if there is room. A few single calls also pass a batch that
    /// queues elsewhere, because they may be for another host or tenant.
    synchronized @Nullable Turn tryTurn(boolean othersWait, boolean isUrgent, long now) {
        if (isWatched && !othersWait && (estimate.hasRoom() || (isUrgent && estimate.hasRoomForUrgent()))) {
            return turn(true, now);
        }
        boolean isSingle = estimate.arrived(now) >= SINGLE_NANOS;
        if (!isWatched || !isSingle || extra >= EXTRA_MAX || !estimate.onlyQueues(EXTRA_MAX)) {
            return null;
        }
        Turn turn = new Turn(true);
        extra++;
        return turn;
    }

    /// @param isNew whether the call has not waited
    synchronized Turn turn(boolean isNew, long now) {
        Turn turn = new Turn(false);
        estimate.granted(isNew, now);
        return turn;
    }

    synchronized boolean admits(Ticket<?> ticket, long now) {
        return !applies || estimate.hasRoom() || estimate.letsPass(ticket, now);
    }

    /// How many more calls may start.
    ///
    /// @param passing whether only a full heap limits them
    synchronized int room(int nodeProcessors, boolean passing) {
        return !applies || (passing && !hadFullHeap()) ? Integer.MAX_VALUE : estimate.room(nodeProcessors);
    }

    /// Whether the limit also holds for calls that would pass it.
    public boolean hadFullHeap() {
        return estimate.hadFullHeap();
    }

    // ---- adjusting, as the same methods of the estimate do

    boolean isWatched() {
        return isWatched;
    }

    synchronized void watch(int nodeProcessors, long usedHeap, long now) {
        estimate.watch(nodeProcessors, usedHeap, now);
        isWatched = true;
    }

    synchronized boolean tick(FunctionProfile function, Readings readings, boolean othersCompute, long now) {
        boolean goesOn = estimate.tick(function, readings, othersCompute, now);
        if (!goesOn) {
            isWatched = false;
        }
        return goesOn;
    }

    synchronized boolean mayGrow() {
        return applies && estimate.mayGrow();
    }

    synchronized int halve(int ran, boolean isLikelyCause, long now) {
        applies = true;
        return estimate.halve(ran, isLikelyCause, now);
    }

    // ---- reading

    /// The limit and its reason, if calls wait for it or would.
    public synchronized Optional<Reached> reached() {
        return applies && isWatched ? estimate.reached() : Optional.empty();
    }

    /// As [#reached], but empty for a call that may pass the limit.
    public synchronized Optional<Reached> reachedBy(Ticket<?> ticket) {
        return ticket.passesLimit && !hadFullHeap() ? Optional.empty() : reached();
    }

    /// A limit that is reached, and why it is not higher.
    public record Reached(int calls, String reason) {}
}
