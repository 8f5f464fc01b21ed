package dev.hypha.core.internal.scheduling;

import static java.util.concurrent.TimeUnit.SECONDS;

/// The calls that have a turn of a [ConcurrencyLimit]. Guarded by that limit.
final class TurnHolders {
    /// For how long calls count as the first ones, if none ends.
    private static final long STARTING_NANOS = SECONDS.toNanos(10);

    private int running;
    private int begun;
    private boolean haveEnded;
    private long silentSinceNanos;

    void granted() {
        running++;
    }

    void began(Ticket<?> ticket, long now) {
        silentSinceNanos = begun == 0 ? now : silentSinceNanos;
        ticket.beside = ++begun;
        ticket.beganNanos = now;
    }

    void ended(Ticket<?> ticket, long now) {
        running--;
        if (ticket.beside > 0) {
            begun--;
            haveEnded = true;
            silentSinceNanos = now;
        }
    }

    void forgetEnds() {
        haveEnded = false;
    }

    int running() {
        return running;
    }

    /// How many of them have begun their function.
    int begun() {
        return begun;
    }

    boolean haveEnded() {
        return haveEnded;
    }

    /// For how long calls have run without an end.
    long silenceNanos(long now) {
        return now - silentSinceNanos;
    }

    /// Whether the first calls have lately begun, and none has ended.
    boolean areStarting(long now) {
        return !haveEnded && silenceNanos(now) < STARTING_NANOS;
    }
}
