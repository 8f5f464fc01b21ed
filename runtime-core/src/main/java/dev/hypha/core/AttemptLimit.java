package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.core.internal.support.TimeLimit;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The time limit of a running [Execution]. When it is over, this notes where the function is, and stops the call.
///
/// A node may start a whole first batch before it learns that the calls compute. They then queue for the processors
/// within their function, which counts no more than any other queue.
final class AttemptLimit {
    /// So that a crowd of calls that never end still frees the node.
    private static final int STRETCH_MAX = 10;

    private final Execution call;
    private final TimeLimit limit;
    private final long crowdedBefore;
    private @Nullable Failure exceeded;
    private boolean returned;
    private @Nullable Future<?> timer;

    private AttemptLimit(Execution call, Duration time) {
        this.call = call;
        this.limit = TimeLimit.of(time);
        this.crowdedBefore = call.profile().crowdedNanos();
    }

    /// Starts the time of a call that has a limit, just before its function.
    static void start(Execution call, Duration extra) {
        Optional<Duration> time = call.timeLimit();
        if (time.isEmpty()) {
            return;
        }
        AttemptLimit started = new AttemptLimit(call, time.get().plus(extra));
        call.family().limit = started;
        started.setTimer(started.limit);
        if (!call.family().atEnd(started::end)) {
            started.end();
        }
    }

    private synchronized void setTimer(TimeLimit until) {
        if (!returned) {
            timer = call.host.node().timers().afterNanos(until.remainingNanos(), this::expire);
        }
    }

    private TimeLimit extended() {
        return exceeded() != null
                ? limit
                : limit.extendedBy(extension(limit.time(), call.profile().crowdedNanos() - crowdedBefore));
    }

    static long extension(Duration time, long crowdedNanos) {
        return Math.min(crowdedNanos, (long) ((STRETCH_MAX - 1.0) * TimeLimit.saturatedNanos(time)));
    }

    /// The time until the deadline or the time limit of a call, whichever comes first.
    static Optional<Duration> remaining(Execution call) {
        @Nullable AttemptLimit own = of(call);
        TimeLimit first = TimeLimit.until(call.deadlineNanos()).orSooner(own != null ? own.extended() : TimeLimit.NONE);
        return first.isNone() ? Optional.empty() : Optional.of(Duration.ofNanos(Math.max(0, first.remainingNanos())));
    }

    /// The failure of a call that has exceeded its limit, or null.
    static @Nullable Failure failureOf(Execution call) {
        @Nullable AttemptLimit own = of(call);
        return own != null ? own.exceeded() : null;
    }

    /// Stops the time of a function that has returned in another process.
    synchronized void returned() {
        returned = true;
    }

    /// Corrects where the function was at its limit, which another process reports only afterwards.
    synchronized void wasAt(List<StackTraceElement> stack) {
        if (exceeded != null) {
            exceeded = Failure.TimedOut.atTimeLimit(limit.time(), stack);
        }
    }

    static @Nullable AttemptLimit of(Execution call) {
        @Nullable Family members = call.familyOrNull();
        return members != null ? members.limit : null;
    }

    private synchronized @Nullable Failure exceeded() {
        return exceeded;
    }

    private synchronized void end() {
        returned = true;
        if (timer != null) {
            timer.cancel(false);
        }
    }

    private void expire() {
        TimeLimit until = extended();
        if (!until.isOver()) {
            setTimer(until);
            return;
        }
        Thread own = Objects.requireNonNull(call.thread());
        @Nullable Supplier<Optional<Thread>> worker = call.family().worker;
        Thread working = worker == null ? own : worker.get().orElse(own);
        Failure failure = Failure.TimedOut.atTimeLimit(limit.time(), Invocation.stackOf(call, working));
        synchronized (this) {
            if (returned || call.isStopping()) {
                return;
            }
            exceeded = failure;
        }
        call.expire();
    }
}
