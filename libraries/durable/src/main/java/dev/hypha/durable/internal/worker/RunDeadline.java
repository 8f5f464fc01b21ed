package dev.hypha.durable.internal.worker;

import dev.hypha.Failure;
import dev.hypha.durable.internal.data.StoredOptions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Ends a run at the deadline of an earlier one, which the node does not know. Thread safe.
final class RunDeadline {
    private final Runs runs;
    private final Run run;
    private volatile Optional<Runs.Timer> timer = Optional.empty();

    RunDeadline(Runs runs, Run run) {
        this.runs = runs;
        this.run = run;
    }

    /// @param deadline by the store's clock
    void set(long deadline) {
        Optional<Duration> limit = StoredOptions.runLimit(run.call());
        Failure timedOut = limit.equals(run.call().timeLimit())
                ? Failure.TimedOut.atTimeLimit(limit.orElseThrow(), List.of())
                : new Failure.TimedOut(Failure.TimedOut.Phase.RUNNING, limit.orElseThrow());
        Runnable expire = () -> run.expire(new RunEnding(run, false, false).reportOf(timedOut));
        if (deadline <= runs.storeTime()) {
            expire.run();
        } else {
            timer = Optional.of(runs.setTimer(deadline, expire));
        }
    }

    void cancel() {
        timer.ifPresent(runs::cancel);
    }
}
