package dev.hypha.core.internal.scheduling;

/// Notices that no call passes a [ConcurrencyLimit] any more, and lets calls meet that wait for each other. Guarded by
/// that limit.
final class LimitStall {
    private long lastProgressNanos;
    private int escapes;

    /// How many more calls start beyond the limit, because those that run seem to wait for them.
    private int toMeet;

    /// There is one meeting until calls end, because they may as well wait for a resource, and more may keep arriving.
    private boolean isMeeting;

    void progressed(long now) {
        lastProgressNanos = now;
    }

    void granted() {
        toMeet = Math.max(0, toMeet - 1);
    }

    void ended(boolean leavesRoom, long now) {
        toMeet = 0;
        isMeeting &= !leavesRoom;
        escapes = 0;
        lastProgressNanos = now;
    }

    long nanos(long now) {
        return now - lastProgressNanos;
    }

    boolean isOverdue(long callNanos, long now) {
        return nanos(now) >= Stalls.doubled(Stalls.BLOCKED_PATIENCE_NANOS, escapes) + 2 * callNanos;
    }

    void escaped() {
        escapes++;
    }

    boolean mayMeet(long now) {
        return !isMeeting && nanos(now) >= Stalls.MEETING_PATIENCE_NANOS;
    }

    void meet(int waiting, long now) {
        isMeeting = true;
        toMeet = waiting;
        lastProgressNanos = now;
    }

    boolean awaitsCalls() {
        return toMeet > 0;
    }
}
