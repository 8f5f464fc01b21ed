package dev.hypha.stream.internal.driver;

import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.jobs.internal.DriverOrder;
import dev.hypha.jobs.internal.StorePatience;
import dev.hypha.stream.StreamDefaults;
import dev.hypha.stream.StreamException;
import dev.hypha.stream.StreamProgress;
import dev.hypha.stream.StreamProgress.Phase;
import dev.hypha.stream.internal.plan.Job;
import dev.hypha.stream.internal.plan.UploadPause;
import dev.hypha.stream.internal.state.Resumption;
import dev.hypha.stream.internal.worker.ExecutionFailure;
import dev.hypha.stream.internal.worker.Launch;
import dev.hypha.stream.internal.worker.Report;
import dev.hypha.stream.internal.worker.Round;
import dev.hypha.stream.internal.worker.StoredPositions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Runs a job through any number of executions. One thread calls [#step]; any thread may give orders and read the
/// progress.
public final class Driver {
    /// The job fails after this many losses in a row. An execution that commits a checkpoint, or runs rounds for a
    /// minute, starts the count again. Outages of the checkpoint store do not count.
    public static final int LOSSES_MAX = 20;

    private static final Duration STEADY = Duration.ofMinutes(1);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration RETRY = Duration.ofMillis(100);
    private static final Duration STORE_RETRY = Duration.ofSeconds(3);
    private static final int RETRY_DOUBLINGS = 6;

    /// What a driver runs on.
    ///
    /// @param background commits checkpoints
    /// @param log receives the lines of the job's log
    /// @param warnings receives those of its lines that tell of late or broken events, or of a failing sink
    public record Environment(
            InstantSource clock,
            RandomGenerator random,
            Executor background,
            Consumer<String> log,
            Consumer<String> warnings) {}

    private final Job job;
    private final WorkerGroup workerGroup;
    private final Environment environment;
    private final Resumption resumption;
    private final Monitor monitor;
    private volatile DriverOrder order = DriverOrder.GO;
    private volatile long orderedAt;
    private @Nullable Execution execution;
    private @Nullable Execution lost;
    private @Nullable Round running;
    private int losses;
    private Optional<String> move = Optional.empty();

    public Driver(Job job, WorkerGroup workerGroup, Environment environment) {
        this.job = job;
        this.workerGroup = workerGroup;
        this.environment = environment;
        this.resumption = new Resumption(job);
        this.monitor = new Monitor(job, environment.log, environment.warnings);
    }

    /// Sets what receives the driver's measurements. Called before the first step.
    public void measure(Measurements receiver) {
        monitor.measure(receiver);
    }

    /// Pauses, resumes or stops the job. A stop is final.
    public synchronized void order(DriverOrder wanted) {
        if (order != DriverOrder.CANCEL) {
            orderedAt = now();
            order = wanted;
        }
    }

    public StreamProgress progress() {
        return monitor.progress(now());
    }

    public Phase phase() {
        return monitor.phase();
    }

    private long now() {
        return environment.clock.millis();
    }

    /// Steps in real time until the job has ended.
    ///
    /// @throws StreamException if it fails
    public void run() throws InterruptedException {
        try {
            while (!phase().isEnd()) {
                Thread.sleep(step());
            }
        } finally {
            workerGroup.halt();
        }
    }

    /// Launches workers, or runs one round.
    ///
    /// @return how long to wait before the next step
    /// @throws StreamException if the job fails
    public Duration step() throws InterruptedException {
        try {
            try {
                return execution == null ? launch() : advance(execution);
            } catch (ExecutionFailure failure) {
                return recover(failure);
            }
        } catch (StreamException | CheckpointException e) {
            if (StorePatience.isLoss(e)) {
                monitor.waits("the checkpoint store is not available: " + e.getMessage());
                return RETRY.multipliedBy(10);
            }
            monitor.enter(Phase.FAILED);
            throw StreamException.of(String.valueOf(e.getMessage()), StreamException.Kind.FAILED);
        }
    }

    private Duration launch() throws InterruptedException {
        DriverOrder current = order;
        if (current != DriverOrder.GO) {
            monitor.enter(current == DriverOrder.PAUSE ? Phase.PAUSED : Phase.STOPPED);
            return RETRY;
        }
        monitor.enter(lost == null ? Phase.STARTING : Phase.RECOVERING);
        // The lost execution may still commit a checkpoint, and the next one must continue from it.
        if (lost != null && lost.checkpoints.isCommitting()) {
            return RETRY;
        }
        Resumption.Point point = resumption.choose(environment.random.nextLong());
        restoreRules(point);
        Optional<String> obstacle = workerGroup.launch(new Launch(
                HexFormat.of().toHexDigits(environment.random.nextLong()),
                job.plan().fingerprint(),
                point));
        if (obstacle.isPresent()) {
            monitor.waits(obstacle.get());
            return RETRY;
        }
        monitor.launched(point);
        if (job.plan().defaults() == StreamDefaults.SECOND_RELEASE) {
            environment.log.accept("keeps the defaults of the second release; 'defaults: current' changes that");
        }
        if (job.plan().hasUnknownPauses() && job.plan().uploadPause() == UploadPause.NONE) {
            environment.log.accept(
                    "keeps the rule with which it began, and follows the clock 30 s after the last upload; leftOutAfter changes that");
        }
        move = Optional.empty();
        execution = new Execution(job, point, environment.background, now());
        return Duration.ZERO;
    }

    private void restoreRules(Resumption.Point point) {
        try {
            new StoredPositions(job, point.base()).restoreRules(job.plan());
        } catch (CheckpointException e) {
            if (StorePatience.isLoss(e)) {
                throw e;
            }
            // The workers read the same chunks, and their report lets the job fall back to another checkpoint.
        }
    }

    private Duration advance(Execution current) throws InterruptedException {
        DriverOrder wanted = order;
        // Without checkpoints a move starts the job again, which more workers are not worth.
        move = move.or(() -> workerGroup.reasonToMove(job.store().isPresent()));
        boolean isStopping = wanted != DriverOrder.GO || current.isExhausted() || move.isPresent();
        if (wanted == DriverOrder.CANCEL && isStopOverdue(current)) {
            environment.log.accept("stops without waiting longer; "
                    + current.last().waiting() + " results are not published until the job is resumed");
            monitor.enter(Phase.STOPPED);
            return Duration.ZERO;
        }
        Round round = running == null ? current.next(now(), isStopping) : running;
        if (running == null) {
            running = round;
            workerGroup.begin(round);
        }
        Optional<List<Report>> reports = workerGroup.reports();
        if (reports.isEmpty()) {
            return Duration.ZERO;
        }
        running = null;
        current.observe(new Barrier(round, reports.get()), now());
        monitor.observe(current, now());
        if (move.isPresent() && current.canMove() && !current.isExhausted()) {
            environment.log.accept("moves its workers, because " + move.get());
            execution = null;
            workerGroup.halt();
            return Duration.ZERO;
        }
        monitor.enter(isStopping ? stoppingPhase(current, wanted) : Phase.RUNNING);
        return phase().isEnd() ? Duration.ZERO : current.pause(now(), isStopping);
    }

    /// A stop waits longer for a checkpoint that is being stored than for a sink or a step that blocks.
    private boolean isStopOverdue(Execution current) {
        boolean isStoring =
                !current.checkpoints.isIdle() && current.storeTrouble().isEmpty();
        boolean isStuck = running != null && now() - running.now() > STOP_TIMEOUT.toMillis();
        return now() - orderedAt > STOP_TIMEOUT.toMillis() * (isStuck || !isStoring ? 1 : 10);
    }

    private static Phase stoppingPhase(Execution current, DriverOrder wanted) {
        if (!current.isSettled()) {
            return Phase.SETTLING;
        }
        return current.isExhausted() ? Phase.DONE : wanted == DriverOrder.PAUSE ? Phase.PAUSED : Phase.STOPPED;
    }

    private Duration recover(ExecutionFailure failure) throws InterruptedException {
        Execution ended = Objects.requireNonNull(execution, "a launch does not break down");
        execution = null;
        running = null;
        lost = ended;
        workerGroup.halt();
        switch (failure.why()) {
            case FATAL -> throw StreamException.of(failure.getMessage(), StreamException.Kind.FAILED);
            case DAMAGED -> resumption.damaged(ended.point.base(), failure.getMessage());
            case OVERTAKEN -> resumption.overtaken(ended.point, failure.getMessage());
            case LOST -> {}
        }
        if (failure.isOfStore()) {
            monitor.lost(failure.getMessage());
            return STORE_RETRY;
        }
        boolean wasSteady = ended.checkpoints.committed() > ended.point.committed()
                || ended.last().round().now() - ended.begun > STEADY.toMillis();
        losses = wasSteady ? 1 : losses + 1;
        if (losses >= LOSSES_MAX) {
            throw new StreamException(
                    StreamException.Kind.FAILED,
                    "the job lost its workers " + losses + " times in a row without progress, last by: "
                            + failure.getMessage() + "; remove the cause, and resume the job");
        }
        monitor.lost(failure.getMessage());
        return losses == 1 ? Duration.ZERO : RETRY.multipliedBy(1L << Math.min(losses - 2, RETRY_DOUBLINGS));
    }

    /// Makes the next round end with a checkpoint. For the thread that steps.
    public void requestCheckpoint() {
        if (execution != null) {
            execution.requestCheckpoint();
        }
    }

    /// Whether a committed checkpoint includes a round. For the thread that steps.
    public boolean hasStored(long round) {
        return execution != null && execution.checkpoints.last().moment().round() >= round;
    }

    /// Whether all current input is processed, and its results are published. For the thread that steps.
    public boolean isQuiet() {
        return execution != null && execution.isCaughtUp() && execution.last().waiting() == 0;
    }
}
