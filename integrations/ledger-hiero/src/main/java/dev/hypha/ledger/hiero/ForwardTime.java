package dev.hypha.ledger.hiero;

import com.swirlds.base.time.Time;
import java.time.Instant;

/// A wall clock that never steps back or stops. Hiero limits its rates by wall times, so after a step back a member
/// would make no event until its clock is where it was. Thread safe.
final class ForwardTime implements Time {
    /// While it is ahead of the machine's clock it loses a tenth, so that the two meet again.
    private static final int LOST_PART = 10;

    private final Time machine;
    private Instant lastAgreed;
    private long lastAgreedNanos;

    ForwardTime(Time machine) {
        this.machine = machine;
        this.lastAgreed = machine.now();
        this.lastAgreedNanos = machine.nanoTime();
    }

    @Override
    public long nanoTime() {
        return machine.nanoTime();
    }

    @Override
    public long currentTimeMillis() {
        return now().toEpochMilli();
    }

    @Override
    public synchronized Instant now() {
        Instant wall = machine.now();
        long nanos = machine.nanoTime();
        long passed = nanos - lastAgreedNanos;
        Instant least = lastAgreed.plusNanos(passed - passed / LOST_PART);
        if (wall.isBefore(least)) {
            return least;
        }
        lastAgreed = wall;
        lastAgreedNanos = nanos;
        return wall;
    }
}
