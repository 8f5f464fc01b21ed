package dev.hypha.stream.internal.driver;

import dev.hypha.stream.internal.plan.Job;
import dev.hypha.stream.internal.plan.Step;
import dev.hypha.stream.internal.state.Resumption;
import dev.hypha.stream.internal.worker.Report;
import dev.hypha.stream.internal.worker.Round;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;

/// Decides the rounds of one [WorkerGroup], from its launch to its loss.
final class Execution {
    private static final int READ_MILLIS_MIN = 20;
    private static final int READ_MILLIS_MAX = 50;

    /// Rounds are this many times as long as their barrier, within those limits.
    private static final int BARRIERS_PER_ROUND = 50;

    final Resumption.Point point;
    final EventClock clock;
    final CheckpointCycle checkpoints;
    final long begun;
    private final Job job;
    private Barrier last;
    private double barrierMillis;
    private long checkpointAt;
    private boolean isCheckpointWanted;
    private boolean isExhausted;

    /// The last round that may have changed the state.
    private long changed;

    /// The [Barrier#activity] of the last round that has ended with a checkpoint.
    private List<Long> storedActivity = List.of();

    /// When a checkpoint was last skipped, because nothing had changed.
    private long skippedAt = Long.MIN_VALUE;

    Execution(Job job, Resumption.Point point, Executor background, long now) {
        this.job = job;
        this.point = point;
        this.clock = new EventClock(job.plan(), point);
        this.checkpoints = new CheckpointCycle(job, point, background);
        this.begun = now;
        this.checkpointAt = now;
        this.changed = point.base().moment().round();
        this.last = new Barrier(Round.idle(changed, now, clock.time(), clock.latestEvent()), List.of());
    }

    Barrier last() {
        return last;
    }

    void requestCheckpoint() {
        isCheckpointWanted = true;
    }

    /// Whether everything that is due at the current event time has fired.
    private boolean hasFired() {
        return last.round().pace().fires()
                && !last.isUnfinished()
                && last.round().eventTime() == clock.time()
                && !hasBackgroundWork();
    }

    private boolean hasBackgroundWork() {
        return job.plan().steps().stream()
                .filter(Step::isInBackground)
                .flatMap(step -> last.step(step.index()))
                .anyMatch(report -> report.nextDue() != Long.MAX_VALUE);
    }

    /// Whether all input has been read and processed.
    boolean isExhausted() {
        return isExhausted;
    }

    /// Orders the next round.
    ///
    /// @param isStopping whether the job is to pause or to end
    Round next(long now, boolean isStopping) {
        Report.Flow flow = last.flow();
        boolean fires = !isStopping && flow == Report.Flow.OPEN;
        boolean reads = fires && !last.isUnfinished() && !clock.hasEnded();
        int millis = reads ? (int) Math.clamp(BARRIERS_PER_ROUND * barrierMillis, READ_MILLIS_MIN, READ_MILLIS_MAX) : 0;
        long number = last.round().number() + 1;
        changed = fires ? number : changed;
        if (job.skipsIdleCheckpoints()
                && hasIntervalPassed(now)
                && checkpoints.isIdle()
                && !hasBackgroundWork()
                && !last.isUnfinished()
                && last.activity().equals(storedActivity)) {
            checkpointAt = now;
            skippedAt = now;
        }
        // A new checkpoint would hide that a sink is ahead of the restored one, so none is made until that is checked.
        boolean takes = job.store().isPresent()
                && checkpoints.isIdle()
                && flow != Report.Flow.VERIFYING
                && isCheckpointDue(now, isStopping);
        if (takes) {
            checkpointAt = now;
            isCheckpointWanted = false;
        }
        return new Round(
                number,
                now,
                clock.time(),
                clock.latestEvent(),
                new Round.Pace(millis, fires, clock.isCatchingUp()),
                takes ? checkpoints.committed() + 1 : 0,
                checkpoints.committed());
    }

    /// A job that pauses or ends stores its state, and stores it again without the results when they are published.
    private boolean isCheckpointDue(long now, boolean isStopping) {
        if (isStopping) {
            return !isStored() || (last.waiting() == 0 && !isSettled());
        }
        return isCheckpointWanted
                || hasIntervalPassed(now)
                || last.reports().stream().anyMatch(Report::wantsCheckpoint);
    }

    /// The distance counts in both directions, because the clock may be set back.
    private boolean hasIntervalPassed(long now) {
        return Math.abs(now - checkpointAt) >= job.interval().toMillis();
    }

    /// When the last checkpoint was known to have the current state.
    long storedAt() {
        return Math.max(skippedAt, checkpoints.last().moment().now());
    }

    /// Why the store does not take the current checkpoint.
    Optional<String> storeTrouble() {
        return checkpoints
                .trouble()
                .or(() -> last.outputs()
                        .filter(output -> output.step() == Report.CHECKPOINT_STORE)
                        .map(Report.OfOutput::trouble)
                        .findFirst());
    }

    void observe(Barrier barrier, long now) {
        last = barrier;
        if (barrier.hasRead()) {
            clock.observe(barrier);
        }
        checkpoints.observe(barrier, clock);
        if (barrier.round().checkpoint() > 0) {
            storedActivity = barrier.activity();
        }
        // The rounds after the end do not fire, so it must be remembered.
        isExhausted |= clock.hasEnded() && hasFired();
        double worked = (double) barrier.reports().stream()
                        .mapToLong(Report::nanos)
                        .max()
                        .orElse(0)
                / 1e6;
        barrierMillis +=
                (Math.clamp((double) (now - barrier.round().now()) - worked, -1, READ_MILLIS_MAX) - barrierMillis) / 16;
    }

    /// Whether the last checkpoint has the current state.
    boolean isStored() {
        return checkpoints.last().moment().round() >= changed;
    }

    /// Whether the state is stored, and the sinks have all results.
    boolean isSettled() {
        return last.waiting() == 0
                && (job.store().isEmpty()
                        || (checkpoints.isIdle()
                                && isStored()
                                && checkpoints.last().unpublished().findAny().isEmpty()));
    }

    /// Whether other workers can take over. A drain does not wait for a failing sink, whose results are in the
    /// checkpoint.
    boolean canMove() {
        return isSettled()
                || (checkpoints.isIdle()
                        && isStored()
                        && last.outputs().anyMatch(output -> !output.trouble().isEmpty()));
    }

    /// Whether nothing is to be done until input arrives, time passes, or a checkpoint is made.
    boolean isCaughtUp() {
        return last.hasRead() && !last.hasBacklog() && hasFired() && !clock.hasEnded();
    }

    /// How long to wait before the next round.
    Duration pause(long now, boolean isStopping) {
        // Work in the background does not end sooner for more rounds.
        boolean hasWork = hasBackgroundWork()
                ? last.hasRead() && last.hasBacklog()
                : last.hasBacklog() || !last.hasRead() || last.isUnfinished() || clock.hasEnded();
        boolean isBusy = !isStopping && last.flow() == Report.Flow.OPEN && hasWork;
        long period = isBusy
                ? 0
                : last.hasRead()
                        ? READ_MILLIS_MIN
                        : isStopping && isSettled() ? 4 * READ_MILLIS_MAX : READ_MILLIS_MIN / 4;
        return Duration.ofMillis(Math.clamp(last.round().now() + period - now, 0, period));
    }
}
