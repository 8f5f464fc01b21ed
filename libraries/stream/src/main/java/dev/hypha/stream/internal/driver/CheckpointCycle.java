package dev.hypha.stream.internal.driver;

import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.jobs.internal.StorePatience;
import dev.hypha.stream.internal.plan.Job;
import dev.hypha.stream.internal.plan.Step;
import dev.hypha.stream.internal.state.Archive;
import dev.hypha.stream.internal.state.Checkpoint;
import dev.hypha.stream.internal.state.Resumption;
import dev.hypha.stream.internal.worker.ExecutionFailure;
import dev.hypha.stream.internal.worker.Report;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Makes the checkpoints of one execution, one at a time: a round ends with it, the workers store their shares while
/// further rounds run, and then its manifest is committed in the background.
final class CheckpointCycle {
    private static final long RETRY_MILLIS = 1000;

    private record Taken(Barrier barrier, Checkpoint.Moment moment, Map<Integer, Checkpoint.Share> shares) {}

    private final Job job;
    private final Resumption.Point point;
    private final Executor background;
    private Checkpoint last;
    private long committed;
    private @Nullable Taken taken;
    private @Nullable FutureTask<Checkpoint> commit;
    private Optional<String> trouble = Optional.empty();
    private long failedAt;

    CheckpointCycle(Job job, Resumption.Point point, Executor background) {
        this.job = job;
        this.point = point;
        this.background = background;
        this.last = point.base();
        this.committed = point.committed();
    }

    boolean isIdle() {
        return taken == null;
    }

    boolean isCommitting() {
        return commit != null && !commit.isDone();
    }

    long committed() {
        return committed;
    }

    Checkpoint last() {
        return last;
    }

    void observe(Barrier barrier, EventClock clock) {
        if (barrier.round().checkpoint() > 0) {
            taken = new Taken(barrier, clock.moment(barrier.round()), new TreeMap<>());
        }
        if (taken != null && commit == null) {
            collect(taken, barrier);
        }
        if (commit != null && commit.isDone()) {
            if (commit.state() != Future.State.FAILED) {
                last = commit.resultNow();
                committed = last.number();
                taken = null;
                trouble = Optional.empty();
            } else if (commit.exceptionNow() instanceof CheckpointException e && StorePatience.isLoss(e)) {
                trouble = Optional.of(String.valueOf(e.getMessage()));
                failedAt = barrier.round().now();
            } else {
                throw ExecutionFailure.of("the commit of a checkpoint", commit.exceptionNow());
            }
            commit = null;
        }
    }

    /// Why the commit is being repeated.
    Optional<String> trouble() {
        return trouble;
    }

    private void collect(Taken current, Barrier barrier) {
        List<Report> reports = barrier.reports();
        IntStream.range(0, reports.size())
                .forEach(worker -> reports.get(worker).stored().ifPresent(share -> current.shares.put(worker, share)));
        if (current.shares.size() == reports.size()
                && (trouble.isEmpty() || Math.abs(barrier.round().now() - failedAt) >= RETRY_MILLIS)) {
            Checkpoint previous = last;
            commit = new FutureTask<>(() -> commit(current, previous));
            background.execute(commit);
        }
    }

    private Checkpoint commit(Taken current, Checkpoint previous) {
        Archive archive = Archive.ofJob(job.store().orElseThrow(), job.name());
        List<Checkpoint.Share> shares = List.copyOf(current.shares.values());
        Set<String> unpublished = shares.stream()
                .flatMap(share -> share.unpublished().stream())
                .map(Checkpoint.Unpublished::output)
                .collect(Collectors.toSet());
        Map<String, Map<String, String>> shapes = new TreeMap<>();
        // The earlier layouts stay, because the state may still have records that an earlier program wrote.
        Map<Integer, List<String>> layouts = new TreeMap<>(point.base().layouts());
        job.plan().shapes().forEach((label, shape) -> {
            shapes.put(label, shape.parts());
            layouts.putAll(shape.layouts());
        });
        Map<String, Checkpoint.Totals> totals = new TreeMap<>();
        for (Step step : job.plan().steps()) {
            totals.put(step.label(), current.barrier.totals(step, point.base()));
            // An output without waiting results has no state, so the next program may change or remove it.
            if (step.work() instanceof Step.Write && !unpublished.contains(step.label())) {
                shapes.remove(step.label());
            }
        }
        Checkpoint checkpoint = new Checkpoint(
                Checkpoint.VERSION,
                archive.scope(),
                current.barrier.round().checkpoint(),
                point.history(),
                current.moment,
                shapes,
                layouts,
                totals,
                shares);
        if (!archive.commit(checkpoint, previous)) {
            throw new ExecutionFailure(
                    ExecutionFailure.Cause.LOST,
                    "another driver has committed checkpoint " + checkpoint.number() + "; does a second job named '"
                            + job.name() + "' use this store?");
        }
        return checkpoint;
    }
}
