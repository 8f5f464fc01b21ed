package dev.hypha.coordination.internal.state;

import java.util.concurrent.TimeUnit;

/// Measures the time with which a leader stamps its entries. Not thread safe.
///
/// A new leader continues from the last entry that it has applied, and adds the time since it received it. That entry
/// was stamped earlier, so the group's time may lag behind real time but never runs ahead. Therefore a lock never
/// expires in the group before it has expired for its holder. No two machines' clocks are ever compared.
public final class LeaderClock {
    private long appliedMillis;
    private long appliedAtNanos;
    private long term = -1;
    private long zeroNanos;

    public LeaderClock(long nowNanos) {
        appliedAtNanos = nowNanos;
    }

    /// Notes the group's time after an entry or a snapshot was applied.
    public void applied(long groupMillis, long nowNanos) {
        appliedMillis = groupMillis;
        appliedAtNanos = nowNanos;
    }

    /// Returns the current time. The leader must have applied all entries of earlier terms.
    public Entry.Stamp stamp(long leaderTerm, long nowNanos) {
        if (leaderTerm > term) {
            term = leaderTerm;
            zeroNanos = appliedAtNanos - TimeUnit.MILLISECONDS.toNanos(appliedMillis);
        }
        return new Entry.Stamp(term, TimeUnit.NANOSECONDS.toMillis(nowNanos - zeroNanos));
    }

    /// Estimates the group's time on any replica, for display.
    public long estimate(long nowNanos) {
        return appliedMillis + TimeUnit.NANOSECONDS.toMillis(nowNanos - appliedAtNanos);
    }
}
