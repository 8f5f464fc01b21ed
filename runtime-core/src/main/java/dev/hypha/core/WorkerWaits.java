package dev.hypha.core;

import dev.hypha.Call;
import dev.hypha.Failure;
import dev.hypha.RetryPolicy;
import dev.hypha.core.internal.caller.SpawnExtras;
import dev.hypha.core.internal.support.TimeLimit;
import dev.hypha.spi.internal.NodeLog;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;

/// Lets calls that no node may run wait for a worker, as long as their retry policies have time left. That is the
/// sum of the pauses before their remaining attempts, less what they have waited here. Waiting uses no attempt.
final class WorkerWaits {
    private static final Logger LOG = NodeLog.of(WorkerWaits.class);
    private static final Duration WARNING_PERIOD = Duration.ofMinutes(1);

    /// The timer of a wait keeps its call in memory, even after the call has ended.
    private static final long PIECE_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

    private final NodeParts node;
    private TimeLimit silence = TimeLimit.NONE;

    WorkerWaits(NodeParts node) {
        this.node = node;
    }

    /// How much longer a call may wait; zero or less if it may not. A policy that is shorter than
    /// `placement-timeout` is not meant for an outage. Libraries, and callers that name a node, look for other
    /// nodes themselves.
    long nanosLeft(SpawnedCall<?> spawned, Failure why) {
        Call<?> call = spawned.call();
        long pauses = pausesAfter(
                spawned.attempt() - spawned.known().moves, call.options().retry());
        boolean waits = pauses > TimeLimit.saturatedNanos(node.options().placementTimeout())
                && call.placement().rules().node().isEmpty()
                && !call.placement().rejecting()
                && !FunctionInfo.isInternal(call.function().name())
                && call.retries().whyNotAgain(why).isEmpty();
        return waits ? pauses - spawned.known().waitedForWorkersNanos : 0;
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

    /// Places a pending call again when the nodes have changed since a view, or after some time.
    void await(SpawnedCall<?> call, Failure why, long view, long nanosLeft) {
        if (isWarningDue()) {
            LOG.warn(
                    "HYP-PLACE-005 calls of {} wait on node {} for a worker, for up to {} s more by their retry policy:"
                            + " {}. Start a worker that may run them",
                    call.call().function().name(),
                    node.id(),
                    Math.ceilDiv(nanosLeft, 1_000_000_000L),
                    why.message());
        }
        SpawnExtras more = call.extras();
        more.tried = Set.of();
        more.lacksWorker = why;
        long since = System.nanoTime();
        Runnable again = () -> {
            more.lacksWorker = null;
            more.waitedForWorkersNanos += System.nanoTime() - since;
            node.dispatcher().dispatchElsewhere(call);
        };
        node.peers().destinations().whenChangedSince(view, again, Math.min(nanosLeft, PIECE_NANOS_MAX));
    }

    private synchronized boolean isWarningDue() {
        boolean due = silence.isNone() || silence.isOver();
        if (due) {
            silence = TimeLimit.of(WARNING_PERIOD);
        }
        return due;
    }
}
