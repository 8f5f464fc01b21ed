package dev.hypha.coordination.internal.client;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/// The TTL of a claim as its node counts it: from the moment at which the last confirmed renewal was first sent. The
/// group counts from a later moment, so the holder always gives up first. Guarded by the lock of its [LockClaim].
final class LeaseTime {
    private static final int RENEWALS_PER_TTL = 4;

    /// The holder ends its TTL this much earlier, because clocks run at slightly different rates.
    private static final int DRIFT_PERCENT = 2;

    /// A notice is given this much early, because the ticker may just have missed it. A short TTL has less room.
    private static final Duration TICK_MARGIN = Duration.ofMillis(100);

    private Duration ttl;
    private long ttlNanos;
    private Duration longestTtl;
    private long confirmedAt = System.nanoTime();

    LeaseTime(Duration ttl) {
        this.ttl = ttl;
        this.ttlNanos = ownNanos(ttl);
        this.longestTtl = ttl;
    }

    private static long ownNanos(Duration ttl) {
        return ttl.toNanos() / 100 * (100 - DRIFT_PERCENT);
    }

    Duration ttl() {
        return ttl;
    }

    /// The longest TTL that the group may have for the claim.
    Duration longestTtl() {
        return longestTtl;
    }

    long remainingNanos() {
        return confirmedAt + ttlNanos - System.nanoTime();
    }

    /// A notice of this length is due.
    long noticeNanos() {
        return remainingNanos() - Math.min(TICK_MARGIN.toNanos(), ttlNanos / 10);
    }

    boolean isOver() {
        return remainingNanos() <= 0;
    }

    boolean isHalfOver() {
        return remainingNanos() < ttlNanos / 2;
    }

    boolean isRenewalDue(long now) {
        return now - confirmedAt >= ttlNanos / RENEWALS_PER_TTL;
    }

    void renewed(long sentAt) {
        if (sentAt - confirmedAt > 0) {
            confirmedAt = sentAt;
        }
    }

    /// Counts with the shorter of two TTLs, so that the deadline does not move later. The group may use the new one
    /// before its answer is here, or without an answer.
    void changing(Duration next, long sentAt) {
        longestTtl = Collections.max(List.of(longestTtl, next));
        Duration shorter = Collections.min(List.of(ttl, next));
        changed(shorter, sentAt + Math.min(0, confirmedAt + ttlNanos - sentAt - ownNanos(shorter)));
    }

    /// Begins a new TTL, which the group has confirmed.
    void changed(Duration next, long sentAt) {
        ttl = next;
        ttlNanos = ownNanos(next);
        confirmedAt = sentAt;
    }
}
