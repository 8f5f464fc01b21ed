package dev.hypha.core.internal.scheduling;

import java.util.concurrent.TimeUnit;

/// Finds whether the calls of a function queue outside the node, as for a pool of connections: then they take longer
/// when more of them run. Inputs differ and services slow down by themselves, so a lower limit must prove that. Not
/// thread-safe.
final class CallTimes {
    enum Verdict {
        /// They take about as long as with few.
        USUAL,
        /// They take three times as long.
        SLOW,
        /// They were slow, and too few have ended since to say more.
        OPEN,
        /// Fewer calls were no quicker, so the throughput has fallen.
        SLOW_ANYWAY
    }

    private static final int CALLS_MIN = 8;
    private static final int SLOW_FACTOR = 3;
    private static final double FLAT_FACTOR = 1.5;

    /// Shorter waits harm nobody, and the node's own load causes them too.
    private static final long SLOW_MIN_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /// With this part of the calls, those that queue take the same part of their time.
    private static final double TRIAL_CALLS = 0.6;

    private static final double TRIAL_TIME = 0.8;

    /// How many calls may run for each that was served in the usual time. Above [#SLOW_FACTOR], so that a trial
    /// decides.
    private static final int SUPPORT_FACTOR = 6;

    /// Longer calls would take too long to grow round by round.
    private static final long ROUND_MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    // The calls that have ended since the last verdict.
    private int calls;
    private double sum;
    private double squares;
    private double beside;
    private double support;

    private double usual = Double.POSITIVE_INFINITY;
    private double last;
    private int supported;
    private long longest;
    private long recent;
    private boolean hasQueued;
    private boolean isFlat;

    // The time and the number of calls with which the trial of a lower limit has begun; 0 without one.
    private double trialNanos;
    private double trialCalls;

    /// @param running how many ran when the call began
    void add(long nanos, int running) {
        calls++;
        sum += nanos;
        squares += (double) nanos * nanos;
        beside += running;
        longest = Math.max(longest, nanos);
        double served =
                running * Math.min(1, Math.max(usual, (double) SLOW_MIN_NANOS / SLOW_FACTOR) / Math.max(1, nanos));
        support += SUPPORT_FACTOR * served;
        if (!hasQueued) {
            supported = Math.max(supported, (int) (SUPPORT_FACTOR * served));
        }
        recent += recent == 0 ? nanos : (nanos - recent) / 2;
    }

    Verdict judge() {
        isFlat = false;
        if (calls < CALLS_MIN) {
            return trialCalls == 0 ? Verdict.USUAL : Verdict.OPEN;
        }
        last = sum / calls;
        double doubt = 2 * Math.sqrt(Math.max(0, squares / calls - last * last) / calls);
        double running = beside / calls;
        if (hasQueued) { // the highest would creep up with each call that jumps the queue
            supported = (int) (support / calls);
        }
        calls = 0;
        sum = squares = beside = support = 0;
        usual = Math.min(usual, last + doubt);
        isFlat = !hasQueued && last + 2 * doubt < FLAT_FACTOR * usual;
        if (last - doubt < Math.max(SLOW_FACTOR * usual, (double) SLOW_MIN_NANOS)) {
            trialCalls = 0;
            return Verdict.USUAL;
        }
        boolean isTried = running <= TRIAL_CALLS * trialCalls + 1;
        if (isTried && last + doubt > TRIAL_TIME * trialNanos) {
            acceptSlow();
            return Verdict.SLOW_ANYWAY;
        }
        if (isTried || running >= trialCalls) {
            trialCalls = running;
            trialNanos = last;
        }
        hasQueued = true;
        return Verdict.SLOW;
    }

    /// Takes the present time for the usual one.
    void acceptSlow() {
        usual = last;
        hasQueued = false;
        trialCalls = 0;
    }

    /// The limit that the ended calls support. A call shows its wait only when it ends, so a limit that grew with the
    /// clock would be far too high by then. This one stays at a multiple of the connections, however many calls
    /// queue for them.
    int supported() {
        return supported;
    }

    /// Whether calls will end soon, and so may raise [#supported].
    ///
    /// @param silence the time since the last end, or since the batch began
    boolean expectsEnds(long silence) {
        double round = Math.min(usual, (double) recent);
        return longest > 0 && (hasQueued || round <= ROUND_MAX_NANOS) && silence <= 2 * round + SLOW_MIN_NANOS;
    }

    /// The limit that the present trial needs.
    int trialLimit() {
        return (int) (TRIAL_CALLS * trialCalls);
    }

    /// Whether the last verdict has found that more calls take no longer.
    boolean isFlat() {
        return isFlat;
    }

    boolean hasQueued() {
        return hasQueued;
    }

    /// The time of the last few calls.
    long recent() {
        return recent;
    }

    /// 0 before a call has ended.
    long longest() {
        return longest;
    }

    String describe() {
        return "with more, a call takes over " + Math.round(SLOW_FACTOR * usual / 1e6) + " ms instead of "
                + Math.round(usual / 1e6) + ", so they wait for something that they share";
    }
}
