package dev.hypha.core.internal.scheduling;

import java.util.concurrent.TimeUnit;

/// Chooses which calls of a function start while they seem to queue outside the node. That may be for one pool of
/// connections, but as well for one account or host of many, and then the first calls must not hold up the others.
///
/// So a few turns go to calls from all over the line, and more while these are quicker. And a few calls that came
/// after the batch start beyond the limit, the newest first. Any of them may wait for an earlier call, so the front
/// always keeps a turn.
final class Probes {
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

    private int fromFront;
    private int fromMiddle;
    private int middleMax = MIDDLE_FIRST;
    private long frontCallNanos;
    private int late;
    private int lateMax = LATE_FIRST;
    private long lateStartNanos;
    private double position = GOLDEN_RATIO;
    private long frontArrivedNanos;

    /// @param free for how many calls the node has slots and resources
    <C> Ticket<C> nextOf(Line<C> line, boolean hasRoom, long free) {
        if (fromFront == 0 || fromMiddle + late + 1 >= free) {
            return line.first();
        }
        if (hasRoom) {
            return fromMiddle < middleMax && fromFront >= MIDDLE_FIRST ? line.at(position) : line.first();
        }
        Ticket<C> last = line.at(1);
        return letsPass(last) ? last : line.first();
    }

    boolean holdUpFront() {
        return fromFront == 0 && fromMiddle > 0;
    }

    boolean letsPass(Ticket<?> ticket) {
        return late < lateMax && ticket.arrivedNanos - frontArrivedNanos >= LATE_NANOS;
    }

    void started(Ticket<?> ticket, Place place, long now) {
        count(place, 1);
        lateStartNanos = place == Place.LATE ? now : lateStartNanos;
        if (place == Place.FRONT) {
            frontArrivedNanos = ticket.arrivedNanos;
        }
        position = (position + GOLDEN_RATIO) % 1;
    }

    void ended(Place place, long nanos) {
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

    int lateMax() {
        return lateMax;
    }

    private void count(Place place, int change) {
        switch (place) {
            case FRONT -> fromFront += change;
            case MIDDLE -> fromMiddle += change;
            case LATE -> late += change;
        }
    }
}
