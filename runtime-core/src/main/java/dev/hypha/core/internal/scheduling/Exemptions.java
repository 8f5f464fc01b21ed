package dev.hypha.core.internal.scheduling;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.Collection;

/// Stops counting calls behind which no other call has started for too long. They may wait in a loop for one of the
/// queued calls, so a measured limit must not hold for ever. What a call declares holds.
final class Exemptions {
    private static final long SHORT_PATIENCE_NANOS = MILLISECONDS.toNanos(250);
    private static final long LONG_PATIENCE_NANOS = SECONDS.toNanos(60);
    private static final long PAUSING_PATIENCE_NANOS = SECONDS.toNanos(1);

    /// Calls that pause are let in twice as fast after this many rounds.
    private static final int PAUSING_ROUNDS = 8;

    private static final int DOUBLINGS_MAX = 6;

    private final int processors;
    private final RunningLoad load;
    private long lastLongStart;

    Exemptions(int processors, RunningLoad load) {
        this.processors = processors;
        this.load = load;
    }

    /// Records that a call is counted from now on.
    ///
    /// @param passed whether it did not have to wait behind long calls
    void started(Ticket<?> ticket, boolean passed, long now) {
        ticket.function.lastStart = now;
        if (!passed) {
            lastLongStart = now;
        }
    }

    void ended(Ticket<?> ticket) {
        if (ticket.exempt) {
            ticket.exempt = false;
            ticket.function.exempt--;
        }
    }

    void look(Collection<? extends Ticket<?>> running, long now) {
        boolean wasFull = load.roomForLong(Ticket.PROCESSOR) == 0;
        for (Ticket<?> each : running) {
            if (each.counted.kind() == RunningLoad.Kind.LONG
                    && each.counted.weight() > 0
                    && each.activity().computes()
                    && !each.isDeclared()
                    && isOverdue(each, wasFull, now)) {
                each.exempt = true;
                each.function.exempt++;
                load.count(each);
            }
        }
    }

    private boolean isOverdue(Ticket<?> ticket, boolean wasFull, long now) {
        FunctionProfile function = ticket.function;
        long stalled = Math.min(now - lastLongStart, now - ticket.granted);
        if (ticket.activity() == Activity.COMPUTES_WITH_PAUSES && wasFull) {
            long round = (long) PAUSING_ROUNDS * processors;
            long first = function.exempt == 0 ? 2 * function.work() : 0;
            return stalled >= first + PAUSING_PATIENCE_NANOS * round / (round + function.exempt);
        }
        int doublings = Math.min(2 * function.exempt, DOUBLINGS_MAX);
        if (function.isShort() && !load.hasRoomForShort(function)) {
            return now - function.lastStart >= SHORT_PATIENCE_NANOS << doublings;
        }
        return load.roomForLong(Ticket.PROCESSOR) == 0
                && stalled >= 2 * function.work() + (LONG_PATIENCE_NANOS << doublings);
    }
}
