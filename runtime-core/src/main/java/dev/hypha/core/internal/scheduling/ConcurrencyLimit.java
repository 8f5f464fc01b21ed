package dev.hypha.core.internal.scheduling;

import java.util.Optional;

/// Gives turns to as many calls of one function as its [LimitEstimate] allows on a node. It does not apply to a
/// function whose calls are [quick][QuickCalls]. Thread-safe.
public final class ConcurrencyLimit {

    private final QuickCalls quick = new QuickCalls();
    private final Probes probes = new Probes();
    final LimitEstimate estimate;
    private volatile boolean applies;
    private volatile boolean isWatched;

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
        private final Probes.Place place;
        private int beside;
        private boolean hasBegun;
        private boolean isOver;
        private long began;

        private Turn(Probes.Place place) {
            this.place = place;
        }

        /// Records that the function begins.
        void begin(long now) {
            synchronized (ConcurrencyLimit.this) {
                if (!isOver && !hasBegun && place != Probes.Place.LATE) {
                    hasBegun = true;
                    began = now;
                    beside = estimate.began(now);
                }
            }
        }

        public long beganNanos() {
            synchronized (ConcurrencyLimit.this) {
                return began;
            }
        }

        void end(long urgency, long now) {
            synchronized (ConcurrencyLimit.this) {
                isOver = true;
                probes.ended(place, hasBegun ? now - began : 0);
                if (hasBegun) {
                    estimate.ended(now - began, beside, urgency, now);
                    if (quick.areQuick(now - began, estimate.begun(), estimate.processors()) && !hadFullHeap()) {
                        applies = false;
                    }
                } else if (place != Probes.Place.LATE) {
                    estimate.withdrawn();
                }
            }
        }
    }

    synchronized <C> Ticket<C> nextOf(Line<C> line, long free, long now) {
        Ticket<C> next = applies && estimate.onlyQueues(probes.lateMax()) && !estimate.letsPass(line.first(), now)
                ? probes.nextOf(line, estimate.hasRoom(), free)
                : line.first();
        return Consents.isOverdue(next, now) ? line.first() : next;
    }

    synchronized Turn turn(Ticket<?> ticket, long now) {
        Turn turn = new Turn(placeOf(ticket, now));
        probes.started(ticket, turn.place, now);
        if (turn.place != Probes.Place.LATE) {
            estimate.granted(ticket.arrivedNanos == now, now);
        }
        return turn;
    }

    private Probes.Place placeOf(Ticket<?> ticket, long now) {
        if (ticket.state != Ticket.State.WAITING || ticket.line == null) {
            return Probes.Place.FRONT;
        }
        if (!hasRoomFor(ticket, now)) {
            return Probes.Place.LATE;
        }
        return ticket.equals(ticket.line.first()) ? Probes.Place.FRONT : Probes.Place.MIDDLE;
    }

    private boolean hasRoomFor(Ticket<?> ticket, long now) {
        return estimate.hasRoom() || estimate.letsPass(ticket, now) || probes.holdUpFront();
    }

    synchronized boolean admits(Ticket<?> ticket, long now) {
        return hasRoomFor(ticket, now) || (estimate.onlyQueues(probes.lateMax()) && probes.letsPass(ticket));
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
        probes.tick(estimate.recentCallNanos(), now);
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

    /// Whether calls have turns, and nothing shows that they take longer than a time.
    synchronized boolean endWithin(long nanos, long now) {
        return estimate.endWithin(nanos, now);
    }

    /// The limit and its reason, if calls wait for it or would.
    public synchronized Optional<Reached> reached() {
        return current().filter(it -> !estimate.hasRoom() && it.kind != LimitReason.PROCESSORS);
    }

    /// The limit and its reason, while it applies and calls run.
    public synchronized Optional<Reached> current() {
        return applies && isWatched ? Optional.of(estimate.current()) : Optional.empty();
    }

    /// A limit, and why it is not higher.
    public record Reached(int calls, LimitReason kind, String reason) {}
}
