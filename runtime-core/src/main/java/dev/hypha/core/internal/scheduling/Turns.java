package dev.hypha.core.internal.scheduling;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Gives the turns of a [ConcurrencyLimit] to calls, in their order unless they seem to queue outside the node.
/// That may be for one pool of connections, but as well for one account or host of many, and then the first calls
/// must not hold up the others.
///
/// So a few turns go to calls from all over the line, and more while these are quicker. And a few calls that came
/// after the batch start beyond the limit, the newest first. Any of them may wait for an earlier call, so the
/// front always keeps a turn.
final class Turns {
    private static final int LATE_FIRST = 8;
    private static final int MIDDLE_FIRST = 2;

    /// A call that has arrived this long after those at the front is not of their batch.
    private static final long LATE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /// Steps of this size spread any number of positions evenly.
    private static final double GOLDEN_RATIO = 0.6180339887;

    /// From where in its line a call has started.
    enum Place {
        FRONT,
        MIDDLE,
        LATE
    }

    private final ConcurrencyLimit limit;
    private int fromFront;
    private int fromMiddle;
    private int middleMax = MIDDLE_FIRST;
    private long frontCallNanos;
    private int late;
    private int lateMax = LATE_FIRST;
    private long lateStartNanos;
    private double position = GOLDEN_RATIO;
    private long frontArrivedNanos;

    Turns(ConcurrencyLimit limit) {
        this.limit = limit;
    }

    /// The call of a line that is to start next: its first, unless the limit holds the line, and lets another try.
    ///
    /// @param free for how many calls the node has slots and resources
    <C> Ticket<C> nextOf(Line<C> line, long free, long now) {
        Ticket<C> first = line.first();
        boolean isHeld = line.obstacle == Obstacle.FUNCTION_LIMIT
                && !Consents.isOverdue(first, now)
                && first.function.quick.needTurns()
                && limit.onlyQueues(lateMax)
                && !limit.letsPass(first, now);
        Ticket<C> next = isHeld && fromFront > 0 && fromMiddle + late + 1 < free ? probeOf(line) : first;
        return Consents.isOverdue(next, now) ? first : next;
    }

    private <C> Ticket<C> probeOf(Line<C> line) {
        if (limit.hasRoomFor(line.first())) {
            return fromMiddle < middleMax && fromFront >= MIDDLE_FIRST ? line.at(position) : line.first();
        }
        Ticket<C> last = line.at(1);
        return passesAsLate(last) ? last : line.first();
    }

    boolean admit(Ticket<?> ticket, long now) {
        return hasRoomFor(ticket, now) || (limit.onlyQueues(lateMax) && passesAsLate(ticket));
    }

    private boolean hasRoomFor(Ticket<?> ticket, long now) {
        return limit.hasRoomFor(ticket) || limit.letsPass(ticket, now) || (fromFront == 0 && fromMiddle > 0);
    }

    private boolean passesAsLate(Ticket<?> ticket) {
        return late < lateMax && ticket.arrivedNanos - frontArrivedNanos >= LATE_NANOS;
    }

    void grant(Ticket<?> ticket, long now) {
        Place place = placeOf(ticket, now);
        count(place, 1);
        position = (position + GOLDEN_RATIO) % 1;
        frontArrivedNanos = place == Place.FRONT ? ticket.arrivedNanos : frontArrivedNanos;
        if (place == Place.LATE) {
            lateStartNanos = now;
        } else {
            limit.granted(ticket, now);
        }
        ticket.turn = place;
    }

    private Place placeOf(Ticket<?> ticket, long now) {
        if (ticket.state != Ticket.State.WAITING || ticket.line == null) {
            return Place.FRONT;
        }
        if (!hasRoomFor(ticket, now)) {
            return Place.LATE;
        }
        return ticket.equals(ticket.line.first()) ? Place.FRONT : Place.MIDDLE;
    }

    /// Passes the turn of a call on, if it has one.
    void end(Ticket<?> ticket, long now) {
        @Nullable Place place = ticket.turn;
        if (place == null) {
            return;
        }
        ticket.turn = null;
        long nanos = place == Place.LATE ? 0 : limit.ended(ticket, now);
        switch (place) {
            case FRONT -> frontCallNanos = nanos;
            case MIDDLE ->
                middleMax = Math.max(
                        MIDDLE_FIRST, Math.min(2 * fromMiddle, middleMax + (3 * nanos <= 2 * frontCallNanos ? 2 : -1)));
            case LATE -> lateMax = LATE_FIRST;
        }
        count(place, -1);
    }

    /// Lets more late calls start if the batch overtakes all of them, because then they are not in its queue.
    void tick(long callNanos, long now) {
        if (late == lateMax && now - lateStartNanos > 2 * callNanos + LATE_NANOS) {
            lateMax *= 2;
        }
    }

    private void count(Place place, int change) {
        switch (place) {
            case FRONT -> fromFront += change;
            case MIDDLE -> fromMiddle += change;
            case LATE -> late += change;
        }
    }
}
