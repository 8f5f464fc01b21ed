package dev.hypha.core.internal.scheduling;

import static java.util.concurrent.TimeUnit.SECONDS;

/// The calls that have a turn of a [ConcurrencyLimit]. Guarded by that limit.
final class TurnHolders {
    /// For how long calls count as the first ones, if none ends.
    private static final long STARTING_NANOS = SECONDS.toNanos(10);

    private static final long ENDING_NANOS = SECONDS.toNanos(1);

    private final WaitingParents parents = new WaitingParents();
    private int running;
    private int begun;
    private boolean haveEnded;
    private long silentSinceNanos;
    private long parentNanos;

    /// Whether calls have started below parents of their own function.
    private boolean areRecursive;

    void granted(Ticket<?> ticket, int limit) {
        running++;
        areRecursive |= parentsAbove(ticket, limit) > 0;
    }

    void began(Ticket<?> ticket, int limit, long now) {
        silentSinceNanos = begun == 0 ? now : silentSinceNanos;
        ticket.beside = Math.max(1, ++begun - parentsAbove(ticket, limit));
        ticket.beganNanos = now;
    }

    void waitsForChildren(Ticket<?> ticket) {
        parents.add(ticket);
    }

    void ended(Ticket<?> ticket, long now) {
        running--;
        if (ticket.level != null) {
            parentNanos += (now - ticket.beganNanos - parentNanos) / (parentNanos == 0 ? 1 : 2);
        }
        parents.remove(ticket);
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

    /// How many of them count against a call; exact up to twice the limit.
    int against(Ticket<?> ticket, int limit) {
        return running - parents.size() + parents.from(ticket.depthForLimit(), 2L * limit + 1);
    }

    private int parentsAbove(Ticket<?> ticket, int limit) {
        return running - against(ticket, limit);
    }

    /// How many run beyond the limit because they are parents of others, which then need their memory too.
    int beyond(int limit) {
        return areRecursive ? Math.clamp((long) running - limit, 0, parents.size()) : 0;
    }

    boolean haveParents() {
        return parents.size() > 0;
    }

    boolean areRecursive() {
        return areRecursive;
    }

    /// How many of them have begun their function.
    int begun() {
        return begun;
    }

    boolean haveEnded() {
        return haveEnded;
    }

    boolean keepEnding(long now) {
        return silenceNanos(now) < ENDING_NANOS;
    }

    /// The time of the last few parents, with their waits.
    long parentNanos() {
        return parentNanos;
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
