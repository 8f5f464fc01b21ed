package dev.hypha.core;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hypha.Call;
import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.RetryPolicy;
import dev.hypha.core.internal.caller.WaitReason;
import dev.hypha.core.internal.support.FunctionNames;
import dev.hypha.core.internal.support.TimeLimit;
import dev.hypha.spi.internal.NodeLog;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;

/// Lets calls that no node may run wait for a worker, as long as their retry policies have time left. That is the
/// sum of the pauses before their remaining attempts, less what they have waited here. Waiting uses no attempt.
final class WorkerWaits {
    private static final Logger LOG = NodeLog.of(WorkerWaits.class);
    private static final Duration WARNING_PERIOD = Duration.ofMinutes(1);

    /// The timer of a wait keeps its call in memory, even after the call has ended.
    private static final long PIECE_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

    private final NodeId node;
    private final Duration placementTimeout;

    @GuardedBy("this")
    private TimeLimit warningPause = TimeLimit.NONE;

    WorkerWaits(NodeId node, Duration placementTimeout) {
        this.node = node;
        this.placementTimeout = placementTimeout;
    }

    /// How much longer a call may wait; zero or less if it may not. A policy that is shorter than
    /// `placement-timeout` is not meant for an outage. Libraries, and callers that name a node, look for other
    /// nodes themselves.
    private long nanosLeft(SpawnedCall<?> spawned, Failure why) {
        Call<?> call = spawned.call();
        long pauses = pausesAfter(
                spawned.known().history().countedAttempts(), call.options().retry());
        boolean waits = pauses > TimeLimit.saturatedNanos(placementTimeout)
                && call.placement().rules().node().isEmpty()
                && !call.placement().rejecting()
                && !FunctionNames.isInternal(call.function().name())
                && call.retries().whyNotAgain(why).isEmpty();
        return waits ? pauses - spawned.known().waits().workerWaitNanos() : 0;
    }

    /// The nanoseconds of all pauses that follow an attempt, at most `Long.MAX_VALUE`.
    static long pausesAfter(int made, RetryPolicy policy) {
        double longest = (double) TimeLimit.saturatedNanos(policy.pauseMax());
        double pause = Math.scalb((double) TimeLimit.saturatedNanos(policy.pause()), made - 1);
        double sum = 0;
        int left = Math.max(0, policy.attempts() - made);
        for (; left > 0 && pause > 0 && pause < longest; left--) {
            sum += pause;
            pause *= 2;
        }
        return (long) (sum + left * Math.min(pause, longest));
    }

    /// Returns the wait of a call that no node of a view may run, or nothing if its policy has no time for that.
    Optional<WaitReason> reasonToWait(SpawnedCall<?> call, Failure why, long view) {
        long nanosLeft = nanosLeft(call, why);
        if (nanosLeft <= 0) {
            return Optional.empty();
        }
        if (isWarningDue()) {
            LOG.warn(
                    "HYP-PLACE-005 calls of {} wait on node {} for a worker, for up to {} s more by their retry policy:"
                            + " {}. Start a worker that may run them",
                    call.call().function().name(),
                    node,
                    Math.ceilDiv(nanosLeft, 1_000_000_000L),
                    why.message());
        }
        call.extras().search().nextRound();
        return Optional.of(
                new WaitReason.NewWorker(why, view, System.nanoTime(), Math.min(nanosLeft, PIECE_NANOS_MAX)));
    }

    private synchronized boolean isWarningDue() {
        boolean due = warningPause.isNone() || warningPause.isOver();
        if (due) {
            warningPause = TimeLimit.of(WARNING_PERIOD);
        }
        return due;
    }
}
