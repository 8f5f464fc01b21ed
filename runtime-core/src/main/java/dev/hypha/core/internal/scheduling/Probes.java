package dev.hypha.core.internal.scheduling;

import java.util.concurrent.TimeUnit;

/// Chooses which calls of a function start while they seem to queue outside the node. That may be for one pool of
/// connections, but as well for one account or host of many, and then the first calls must not hold up the others.
///
/// So half of the turns go to calls from all over the line. If these are quicker, the limit grows. And a few calls that
/// came after the batch start beyond the limit, the newest first.
final class Probes {
    static final int LATE_MAX = 8;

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
    private int late;
    private double position = GOLDEN_RATIO;
    private long frontArrivedNanos;

    <C> Ticket<C> nextOf(Line<C> line, boolean hasRoom) {
        if (hasRoom) {
            return fromMiddle < fromFront ? line.at(position) : line.first();
        }
        Ticket<C> last = line.at(1);
        return letsPass(last) ? last : line.first();
    }

    boolean letsPass(Ticket<?> ticket) {
        return late < LATE_MAX && ticket.arrivedNanos - frontArrivedNanos >= LATE_NANOS;
    }

    void started(Ticket<?> ticket, Place place) {
        count(place, 1);
        if (place == Place.FRONT) {
            frontArrivedNanos = ticket.arrivedNanos;
        }
        position = (position + GOLDEN_RATIO) % 1;
    }

    void count(Place place, int change) {
        switch (place) {
            case FRONT -> fromFront += change;
            case MIDDLE -> fromMiddle += change;
            case LATE -> late += change;
        }
    }
}
