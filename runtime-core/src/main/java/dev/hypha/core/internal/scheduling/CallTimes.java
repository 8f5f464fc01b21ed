package dev.hypha.core.internal.scheduling;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Finds whether the calls of a function queue outside the node, as for a pool of connections. Not thread-safe.
///
/// Longer calls are no proof of that: inputs differ, and services slow down by themselves. In a queue, the time
/// follows the number of calls. So while calls are slow, the limit changes after each round of them: it halves if
/// their time has followed the last change, and otherwise doubles. The next round corrects a wrong step.
final class CallTimes {
    private static final int CALLS_MIN = 8;
    private static final int SLOW_FACTOR = 3;
    private static final double FLAT_FACTOR = 1.5;

    /// Shorter waits harm nobody, and the node's own load causes them too.
    private static final long SLOW_MIN_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /// Numbers of calls count as equal within this factor.
    private static final double SIMILAR = 1.3;

    /// Longer calls would take too long to grow round by round.
    private static final long ROUND_MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /// The times of some calls, and how many ran when they began.
    private static final class Sample {
        int calls;
        double nanos;
        double squares;
        double beside;

        void add(long time, int running) {
            calls++;
            nanos += time;
            squares += (double) time * time;
            beside += running;
        }

        double mean() {
            return nanos / calls;
        }

        /// Twice the standard error of the mean.
        double error() {
            return 2 * Math.sqrt(Math.max(0, squares / calls - mean() * mean()) / calls);
        }

        double running() {
            return beside / calls;
        }
    }

    private Sample latest = new Sample();

    /// The calls that have begun at the present limit.
    private Sample round = new Sample();

    /// The round before; null unless the calls are slow.
    private @Nullable Sample lastRound;

    private double usualNanos = Double.POSITIVE_INFINITY;
    private long longestNanos;
    private long recentNanos;
    private int supported;

    /// How many calls ran when they last seemed to queue; 0 if they have not, or no longer do.
    private double queuedWith;

    private boolean isFlat;

    /// @param running how many ran when the call began
    void add(long nanos, int running, int limit) {
        latest.add(nanos, running);
        if (running * SIMILAR >= limit && running <= limit * SIMILAR) {
            round.add(nanos, running);
        }
        longestNanos = Math.max(longestNanos, nanos);
        recentNanos += recentNanos == 0 ? nanos : (nanos - recentNanos) / 2;
        supported = Math.max(supported, supportedBy((double) nanos, running));
    }

    /// By Little's law, twice the number of calls that would be slow.
    private int supportedBy(double nanos, double running) {
        return (int) (2 * running * Math.min(SLOW_FACTOR, slowNanos() / Math.max(1, nanos)));
    }

    private double slowNanos() {
        return Math.max(SLOW_FACTOR * usualNanos, (double) SLOW_MIN_NANOS);
    }

    private boolean isSlow(Sample sample) {
        return sample.mean() - sample.error() >= slowNanos();
    }

    /// Judges the calls that have ended, and returns the new limit.
    ///
    /// @param hasBacklog whether calls wait for the limit
    /// @param hadArrivals whether calls have started without waiting
    int adjust(int limit, int running, boolean hasBacklog, boolean hadArrivals) {
        isFlat = false;
        @Nullable Sample before = lastRound;
        if (before != null) {
            if (!hasBacklog && running < limit) {
                usualNanos = queuedWith > 0 ? usualNanos : before.mean();
                endRounds();
            }
            return areSlow() && round.calls >= Math.max(CALLS_MIN, limit / 2) ? afterRound(before, limit) : limit;
        }
        if (latest.calls < CALLS_MIN) {
            return limit;
        }
        Sample ended = latest;
        latest = new Sample();
        usualNanos = Math.min(usualNanos, ended.mean() + ended.error());
        isFlat = ended.mean() + 2 * ended.error() < FLAT_FACTOR * usualNanos;
        if (isSlow(ended) && !hasBacklog && hadArrivals && running <= SIMILAR * ended.running() + 1) {
            usualNanos = ended.mean(); // the service keeps up with its calls
            queuedWith = 0;
        } else if (isSlow(ended)) {
            queuedWith = ended.running();
        } else if (isFlat && ended.running() >= queuedWith) {
            queuedWith = 0;
        }
        supported = hasQueued() ? supportedBy(ended.mean(), ended.running()) : supported;
        return isSlow(ended) && (hasBacklog || hadArrivals)
                ? nextRound(ended, Math.min(limit, (int) ended.running()) / 2)
                : limit;
    }

    private int afterRound(Sample before, int limit) {
        supported = supportedBy(round.mean(), round.running());
        if (!isSlow(round)) {
            endRounds();
            return limit;
        }
        double ofCalls = Math.log(round.running() / before.running());
        boolean follows =
                Math.abs(ofCalls) >= Math.log(SIMILAR) && Math.log(round.mean() / before.mean()) / ofCalls > 0.5;
        queuedWith = follows ? round.running() : 0;
        return nextRound(round, follows ? limit / 2 : 2 * limit);
    }

    private int nextRound(Sample ended, int limit) {
        round = new Sample();
        lastRound = ended;
        return limit;
    }

    /// Takes the present time for the usual one.
    void acceptSlow() {
        usualNanos = lastRound == null ? usualNanos : lastRound.mean();
        endRounds();
    }

    void endRounds() {
        latest = new Sample();
        lastRound = null;
    }

    /// Whether only [#adjust] may change the limit.
    boolean areSlow() {
        return lastRound != null;
    }

    /// Whether no call has ended for so long that they are in no queue, because that would move.
    boolean haveStopped(long silenceNanos) {
        return longestNanos > 0
                && silenceNanos
                        > 2 * Math.max((double) recentNanos, Math.min(usualNanos, (double) longestNanos))
                                + SLOW_MIN_NANOS;
    }

    /// The limit that the ended calls support. A call shows its wait only when it ends, so a limit that grew with the
    /// clock would be far too high by then. This one stays at a multiple of the connections, however many calls
    /// queue for them.
    int supported() {
        return supported;
    }

    /// Whether calls will end soon, and so may raise [#supported].
    ///
    /// @param silenceNanos for how long calls have run without an end
    boolean expectsEnds(long silenceNanos) {
        return longestNanos > 0
                && (hasQueued() || Math.min(usualNanos, (double) recentNanos) <= ROUND_MAX_NANOS)
                && !haveStopped(silenceNanos);
    }

    /// Whether the last adjustment has found that more calls take no longer.
    boolean isFlat() {
        return isFlat;
    }

    boolean hasQueued() {
        return queuedWith > 0 || areSlow();
    }

    /// The time of the last few calls.
    long recent() {
        return recentNanos;
    }

    /// 0 before a call has ended.
    long longest() {
        return longestNanos;
    }

    String describe() {
        return "with more, a call takes over " + Math.round(slowNanos() / 1e6) + " ms instead of "
                + Math.round(usualNanos / 1e6) + ", so they wait for something that they share";
    }
}
