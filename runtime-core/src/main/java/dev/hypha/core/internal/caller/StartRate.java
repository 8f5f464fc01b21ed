package dev.hypha.core.internal.caller;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hypha.core.internal.support.TimeLimit;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;

/// Decides when the attempts of a scope may be placed, so that at most so many start in any period. It has no
/// clock or thread. Thread safe.
///
/// An attempt takes a permit, which returns one period after its start. So attempts that have waited for a node, or
/// in its queue, cannot exceed the rate when they start together.
public final class StartRate {
    private static final long TURN_NANOS_MIN = 1_000_000;
    private static final long TURN_NANOS_MAX = 20_000_000;
    private static final int TURNS_PER_PERIOD = 100;

    /// One attempt of a call.
    public interface Attempt {
        boolean isOver();

        boolean waitsToStart();

        /// Places it, without blocking.
        void place();
    }

    private static final class Permit {
        final Attempt attempt;
        long startNanos;

        Permit(Attempt attempt, long startNanos) {
            this.attempt = attempt;
            this.startNanos = startNanos;
        }
    }

    private final int starts;
    private final long periodNanos;

    @GuardedBy("this")
    private final Queue<Attempt> waiting = new ArrayDeque<>();

    @GuardedBy("this")
    private final List<Permit> openPermits = new ArrayList<>();

    /// The starts of the attempts that are over, and whose permits have not returned.
    @GuardedBy("this")
    private final Queue<Long> pastStartsNanos = new PriorityQueue<>((first, second) -> Long.signum(first - second));

    @GuardedBy("this")
    private long nextStartNanos;

    @GuardedBy("this")
    private boolean turning;

    public StartRate(int starts, Duration period, long now) {
        if (starts < 1 || !period.isPositive()) {
            throw new IllegalArgumentException(
                    "the rate of a scope must be at least 1 in a positive time, was " + starts + " in " + period);
        }
        this.starts = starts;
        this.periodNanos = TimeLimit.saturatedNanos(period);
        this.nextStartNanos = now;
    }

    /// The time from one [#turn] to the next.
    public long turnNanos() {
        return Math.clamp(periodNanos / TURNS_PER_PERIOD, TURN_NANOS_MIN, TURN_NANOS_MAX);
    }

    /// Lets an attempt wait.
    ///
    /// @return whether the caller must begin the turns
    public synchronized boolean add(Attempt attempt) {
        waiting.add(attempt);
        boolean begins = !turning;
        turning = true;
        return begins;
    }

    /// Places the attempts that are due.
    ///
    /// @return whether another turn must follow
    public synchronized boolean turn(long now) {
        openPermits.removeIf(each -> leavesOpen(each, now));
        while (!pastStartsNanos.isEmpty() && now - pastStartsNanos.element() >= periodNanos) {
            pastStartsNanos.remove();
        }
        if (now - nextStartNanos > 2 * turnNanos()) {
            nextStartNanos = now - 2 * turnNanos(); // a late turn catches up, but idle time is not saved for a burst
        }
        while (!waiting.isEmpty()) {
            Attempt first = waiting.element();
            if (!first.isOver()) {
                if (now - nextStartNanos < 0 || openPermits.size() + pastStartsNanos.size() >= starts) {
                    break;
                }
                openPermits.add(new Permit(first, now + turnNanos()));
                nextStartNanos += periodNanos / starts;
                first.place();
            }
            waiting.remove();
        }
        turning = !waiting.isEmpty() || !openPermits.isEmpty();
        return turning;
    }

    private synchronized boolean leavesOpen(Permit permit, long now) {
        if (permit.attempt.isOver()) {
            pastStartsNanos.add(permit.startNanos);
            return true;
        }
        if (permit.attempt.waitsToStart()) {
            permit.startNanos = now + turnNanos();
        }
        return now - permit.startNanos >= periodNanos;
    }
}
