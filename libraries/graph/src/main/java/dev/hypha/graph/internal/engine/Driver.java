package dev.hypha.graph.internal.engine;

import dev.hypha.graph.Aggregator;
import dev.hypha.graph.Command;
import dev.hypha.graph.GraphException;
import dev.hypha.graph.GraphProgram;
import dev.hypha.graph.JobProgress;
import dev.hypha.graph.JobProgress.Phase;
import dev.hypha.graph.JobResult;
import dev.hypha.graph.PartitionSums;
import dev.hypha.graph.Report;
import dev.hypha.graph.StoredPiece;
import dev.hypha.graph.internal.Warnings;
import dev.hypha.graph.internal.edges.Assignment;
import dev.hypha.graph.internal.shards.StepScope;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;

/// Decides the next steps of a job: a state machine without clock, threads or connections. Its inputs are events, its
/// outputs are effects.
///
/// ```
/// INIT -> LOAD -> BEGIN -> SUPERSTEP -> (barrier) -> SUPERSTEP ... -> FINISH -> DONE
///   ^                                    |
///   +---- a worker is lost, any time     +-> COMMIT -> PAUSED -> SUPERSTEP
/// ```
///
/// Checkpoints are made while the job runs: at a barrier, workers copy the data, and store the copy while they
/// continue ([CheckpointRound]). Only a job that is to pause waits for its checkpoint, in COMMIT. A job that ends,
/// for any reason, does not wait: a checkpoint that is not complete then is abandoned.
///
/// It keeps a few numbers for each worker and partition, whatever the graph's size.
public final class Driver {
    private final GraphProgram program;
    private final int supersteps;
    private final CheckpointRound round;
    private final int recoveriesMax;

    private Phase phase = Phase.INIT;
    private int execution;
    private int workers;
    private final Set<Integer> awaited = new TreeSet<>();
    private Optional<DriverEvent.Latest> latest = Optional.empty();
    private boolean pauseWanted;
    private boolean cancelWanted;

    /// The state after the last superstep that has ended; counts of the current superstep are collected
    /// separately.
    private Barrier barrier;

    private long active;
    private long messages;
    private long bytesSent;
    private long vertices;
    private long edges;
    private long topologyBytes;
    private long checkpointed = -1;
    private Optional<Instant> checkpointAt = Optional.empty();
    private int recoveries;
    private final List<PartitionSums> sums = new ArrayList<>();
    private int checkpoints;

    /// Creates the driver of one job.
    ///
    /// @param program decides when to end
    /// @param supersteps the job's own limit
    /// @param checkpointEvery the number of supersteps between checkpoints, 0 for no checkpoints
    /// @param recoveriesMax how often the job restarts at most
    public Driver(GraphProgram program, int supersteps, int checkpointEvery, int recoveriesMax) {
        this.program = program;
        this.supersteps = Math.min(supersteps, program.superstepsMax());
        this.round = new CheckpointRound(checkpointEvery);
        this.recoveriesMax = recoveriesMax;
        this.barrier = initialBarrier();
    }

    private Barrier initialBarrier() {
        return Barrier.initial(StepScope.identities(program.aggregators()));
    }

    GraphProgram program() {
        return program;
    }

    /// The number of the last superstep that may run.
    int superstepsMax() {
        return supersteps;
    }

    /// The initial effects.
    List<DriverEffect> start() {
        return List.of(new DriverEffect.Launch(execution));
    }

    boolean ended() {
        return switch (phase) {
            case DONE, FAILED, CANCELLED -> true;
            default -> false;
        };
    }

    JobProgress progress() {
        return new JobProgress(
                phase,
                barrier.superstep(),
                barrier.active(),
                barrier.messages(),
                barrier.aggregated(),
                checkpointed,
                checkpointAt,
                recoveries);
    }

    JobResult result() {
        return new JobResult(
                barrier.superstep(),
                vertices,
                edges,
                topologyBytes,
                bytesSent,
                barrier.aggregated(),
                recoveries,
                checkpoints);
    }

    /// Handles an event. Events of previous executions, and events after the end, are ignored.
    List<DriverEffect> on(DriverEvent event) {
        if (ended()) {
            return List.of();
        }
        return switch (event) {
            case DriverEvent.Launched it -> it.execution() == execution ? launched(it) : List.of();
            case DriverEvent.Reported it ->
                it.execution() == execution ? reported(it.worker(), it.report()) : List.of();
            case DriverEvent.Lost it -> it.execution() == execution ? recover(it.worker(), it.reason()) : List.of();
            case DriverEvent.Stuck it -> end(Phase.FAILED, it.reason());
            case DriverEvent.CheckpointReady it ->
                it.execution() == execution && round.prepared(it.checkpoint()) ? unblocked() : List.of();
            case DriverEvent.NoCheckpoint it ->
                it.execution() == execution && round.unprepared(barrier.superstep()) ? unblocked() : List.of();
            case DriverEvent.Committed it -> {
                if (it.execution() != execution || !round.isCommitting(it.checkpoint())) {
                    yield List.of();
                }
                checkpointed = round.superstep();
                checkpointAt = Optional.of(it.created());
                checkpoints++;
                yield settled();
            }
            case DriverEvent.NotCommitted it ->
                it.execution() == execution && round.isCommitting(it.checkpoint()) ? settled() : List.of();
            case DriverEvent.Unshared it -> {
                if (it.execution() != execution || !round.isCommitting(it.checkpoint())) {
                    yield List.of();
                }
                round.giveUp();
                yield unblocked();
            }
            case DriverEvent.Pause it -> {
                pauseWanted = true;
                yield List.of();
            }
            case DriverEvent.Resume it -> {
                pauseWanted = false;
                yield phase == Phase.PAUSED || phase == Phase.COMMIT ? atBarrier() : List.of();
            }
            case DriverEvent.Cancel it -> cancel();
        };
    }

    private List<DriverEffect> cancel() {
        cancelWanted = true;
        return phase == Phase.SUPERSTEP || phase == Phase.FINISH ? List.of() : end(Phase.CANCELLED, "cancelled");
    }

    private List<DriverEffect> launched(DriverEvent.Launched launched) {
        workers = launched.workers();
        latest = launched.latest();
        phase = Phase.LOAD;
        vertices = 0;
        edges = 0;
        topologyBytes = 0;
        awaitAll();
        round.reset(latest.map(it -> it.barrier().superstep()).orElse(0L));
        return round.makesAny() ? prepare() : List.of();
    }

    private List<DriverEffect> prepare() {
        round.prepare();
        return List.of(new DriverEffect.PrepareCheckpoint(execution));
    }

    private void awaitAll() {
        awaited.clear();
        for (int worker = 0; worker < workers; worker++) {
            awaited.add(worker);
        }
        sums.clear();
    }

    private List<DriverEffect> sendToAll(Command command) {
        return sendToEach(worker -> command);
    }

    private List<DriverEffect> sendToEach(IntFunction<Command> command) {
        awaitAll();
        List<DriverEffect> effects = new ArrayList<>();
        for (int worker = 0; worker < workers; worker++) {
            effects.add(new DriverEffect.Send(worker, command.apply(worker)));
        }
        return effects;
    }

    private List<DriverEffect> reported(int worker, Report report) {
        Optional<String> warning = WorkerWarning.in(report);
        if (warning.isPresent()) {
            return List.of(new DriverEffect.Warn(warning.get()));
        }
        return switch (report) {
            case Report.Broken(String message) -> end(Phase.FAILED, message);
            case Report.Saved(long checkpoint, List<StoredPiece> pieces) -> saved(worker, checkpoint, pieces, "");
            case Report.Unsaved(long checkpoint, String problem) -> saved(worker, checkpoint, List.of(), problem);
            default -> performed(worker, report);
        };
    }

    private List<DriverEffect> performed(int worker, Report report) {
        if (!awaited.contains(worker) || !isExpected(report)) {
            return List.of();
        }
        switch (report) {
            case Report.Loaded(long loadedVertices, long loadedEdges, long bytes) -> {
                vertices += loadedVertices;
                edges += loadedEdges;
                topologyBytes += bytes;
            }
            case Report.Stepped stepped -> {
                active += stepped.active();
                messages += stepped.messages();
                bytesSent += stepped.bytesSent();
                sums.addAll(stepped.sums());
            }
            default -> {}
        }
        awaited.remove(worker);
        return awaited.isEmpty() ? allReported(report) : List.of();
    }

    private boolean isExpected(Report report) {
        return switch (report) {
            case Report.Loaded it -> phase == Phase.LOAD;
            case Report.Stepped it ->
                (phase == Phase.BEGIN && it.superstep() == 0)
                        || (phase == Phase.SUPERSTEP && it.superstep() == barrier.superstep() + 1);
            case Report.Written it -> phase == Phase.FINISH;
            default -> false;
        };
    }

    private List<DriverEffect> allReported(Report last) {
        return switch (last) {
            case Report.Loaded it -> begin();
            case Report.Stepped(long number, var _, var _, var _, var _) -> barrier(number);
            default -> end(Phase.DONE, "");
        };
    }

    private List<DriverEffect> saved(int worker, long checkpoint, List<StoredPiece> pieces, String problem) {
        if (!round.reported(worker, checkpoint, pieces, problem)) {
            return List.of();
        }
        if (round.failure().isEmpty()) {
            return List.of(new DriverEffect.Commit(execution, checkpoint, round.commit()));
        }
        List<DriverEffect> effects = new ArrayList<>(List.of(new DriverEffect.Abandon(checkpoint, round.failure())));
        effects.addAll(settled());
        return List.copyOf(effects);
    }

    /// Called when no checkpoint is being made any more: the next one may be prepared.
    private List<DriverEffect> settled() {
        List<DriverEffect> effects = new ArrayList<>(prepare());
        effects.addAll(unblocked());
        return effects;
    }

    /// Called when something has happened that a job which is to pause may have waited for.
    private List<DriverEffect> unblocked() {
        return phase == Phase.COMMIT ? atBarrier() : List.of();
    }

    private List<DriverEffect> begin() {
        phase = Phase.BEGIN;
        clearCounts();
        if (latest.isEmpty()) {
            return sendToAll(new Command.Begin(vertices));
        }
        DriverEvent.Latest from = latest.get();
        List<Integer> owners = Assignment.even(from.pieces().size(), workers);
        return sendToEach(worker -> new Command.Restore(
                vertices,
                from.checkpoint(),
                from.pieces().stream()
                        .filter(piece -> owners.get(piece.partition()) == worker)
                        .toList()));
    }

    private void clearCounts() {
        active = 0;
        messages = 0;
        bytesSent = 0;
    }

    private List<DriverEffect> barrier(long ended) {
        if (phase == Phase.BEGIN && latest.isPresent()) {
            barrier = latest.get().barrier();
            checkpointed = barrier.superstep();
            checkpointAt = Optional.of(latest.get().created());
            return atBarrier();
        }
        barrier = new Barrier(ended, active, messages, combine());
        if (ended == 0 && active == 0 && program.faultIfSilent().isPresent()) {
            return end(
                    Phase.FAILED,
                    GraphException.Kind.SPECIFICATION.code() + " "
                            + program.faultIfSilent().get());
        }
        if (cancelWanted) {
            return atBarrier();
        }
        boolean isFinished = active == 0
                || (ended > 0 && ended < program.superstepsMax() && program.endsAfter(ended, barrier.aggregated()));
        if (!isFinished && ended < supersteps) {
            return atBarrier();
        }
        phase = Phase.FINISH;
        List<DriverEffect> effects = new ArrayList<>();
        if (!isFinished) {
            cutOff().ifPresent(why -> effects.add(new DriverEffect.Warn(Warnings.OTHER_WORK + " " + why)));
        }
        effects.addAll(sendToAll(new Command.Write()));
        return effects;
    }

    /// What is wrong with the result of a job that has reached its last superstep.
    private Optional<String> cutOff() {
        return supersteps == program.superstepsMax()
                ? program.warningAtLastSuperstep(barrier.aggregated())
                : Optional.of("the job has reached its limit of " + supersteps + " supersteps while vertices were still"
                        + " active, so the results may not be final; raise or remove execution.supersteps, or"
                        + " superstepsMax of a GraphJob");
    }

    /// Between two supersteps: carries out the requests that have arrived meanwhile.
    private List<DriverEffect> atBarrier() {
        if (cancelWanted) {
            return end(Phase.CANCELLED, "cancelled");
        }
        if (pauseWanted) {
            return pause();
        }
        List<DriverEffect> effects = new ArrayList<>();
        if (round.isDue(barrier.superstep())) {
            if (round.isReady()) {
                effects.addAll(beginCheckpoint());
            } else if (round.isClosed()) {
                effects.addAll(prepare());
            } else if (round.isFirstLate()) {
                effects.add(new DriverEffect.Note("the checkpoint that is due after superstep " + barrier.superstep()
                        + " waits, as that of superstep " + round.superstep()
                        + " is still being stored; later ones may wait too, which is not reported again"));
            }
        }
        phase = Phase.SUPERSTEP;
        clearCounts();
        effects.addAll(sendToAll(new Command.Step(barrier.superstep() + 1, barrier.aggregated())));
        return effects;
    }

    private List<DriverEffect> beginCheckpoint() {
        long checkpoint = round.begin(barrier.superstep(), workers);
        List<DriverEffect> effects = new ArrayList<>();
        effects.add(new DriverEffect.BeginCheckpoint(checkpoint, barrier));
        for (int worker = 0; worker < workers; worker++) {
            effects.add(new DriverEffect.Send(worker, new Command.Save(checkpoint)));
        }
        return effects;
    }

    /// Pauses the job. All processes may end while it is paused, so its state is stored first, if it makes
    /// checkpoints.
    private List<DriverEffect> pause() {
        boolean stores = round.makesAny() && barrier.superstep() > 0;
        if (!stores || (round.hasTried(barrier.superstep()) && !round.isMaking())) {
            phase = Phase.PAUSED;
            return List.of();
        }
        phase = Phase.COMMIT;
        if (round.isReady()) {
            return beginCheckpoint();
        }
        return round.isClosed() ? prepare() : List.of();
    }

    /// Combines in the order of partitions, so that sums do not depend on the order of the reports.
    private List<Double> combine() {
        sums.sort((one, other) -> Integer.compare(one.partition(), other.partition()));
        List<Aggregator> aggregators = program.aggregators();
        List<Double> combined = new ArrayList<>();
        for (int i = 0; i < aggregators.size(); i++) {
            double value = aggregators.get(i).identity();
            for (PartitionSums partition : sums) {
                value = aggregators.get(i).combine(value, partition.values().get(i));
            }
            combined.add(value);
        }
        return combined;
    }

    private List<DriverEffect> recover(int worker, String reason) {
        if (recoveries == recoveriesMax) {
            return end(
                    Phase.FAILED,
                    "worker " + worker + " was lost after " + recoveries + " recoveries, which is the limit: "
                            + reason);
        }
        recoveries++;
        execution++;
        phase = Phase.INIT;
        awaited.clear();
        barrier = initialBarrier();
        return List.of(new DriverEffect.Halt(), new DriverEffect.Launch(execution));
    }

    private List<DriverEffect> end(Phase how, String reason) {
        phase = how;
        return List.of(new DriverEffect.Halt(), new DriverEffect.End(how, reason));
    }
}
