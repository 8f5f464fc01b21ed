package dev.hypha.stream.internal.worker;

import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.data.ByteWriter;
import dev.hypha.stream.internal.files.BucketReader;
import dev.hypha.stream.internal.operator.Partitions;
import dev.hypha.stream.internal.plan.InputRules;
import dev.hypha.stream.internal.plan.Plan;
import dev.hypha.stream.internal.plan.Step;
import dev.hypha.stream.internal.state.Archive;
import dev.hypha.stream.internal.state.Checkpoint;
import dev.hypha.stream.internal.state.ChunkWriter;
import dev.hypha.stream.internal.state.LoggedState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs all steps of a job on its share of the input and of the keys. A round is [#read], then [#send] and [#receive]
/// for each stage, then [#end]. The caller moves the mail, so one thread can also run several workers. Not thread safe.
public final class Worker implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Worker.class);
    private static final int FIRE_MILLIS = 30;

    /// Reading also ends at this much mail, because its receivers need time too.
    private static final long MAIL_BYTES_MAX = 1 << 20;

    private final WorkerContext context;
    private final LoggedState state;
    private final RoundState roundState;
    private final List<StepRunner> runners = new ArrayList<>();
    private final List<StepRunner> stages = new ArrayList<>();

    /// For each stage, the steps in the background whose results it waits for.
    private final List<List<StepRunner>> awaited = new ArrayList<>();

    private final List<InputReader> inputs = new ArrayList<>();
    private final List<BucketReader<?>> buckets = new ArrayList<>();
    private @Nullable FutureTask<Checkpoint.Share> storing;
    private final StoreAttempts storeAttempts = new StoreAttempts();
    private final StateGrowth growth = new StateGrowth();
    private boolean isUnfinished;
    private long begun;

    /// The checkpoint that has the positions of the inputs, until it is committed.
    private long uncommitted = Long.MAX_VALUE;

    private Worker(WorkerContext context) throws IOException {
        this.context = context;
        this.state = new LoggedState(context.job().state().open());
        this.roundState = new RoundState(context, state);
    }

    /// Restores a worker.
    public static Worker open(WorkerContext context) throws IOException {
        if (context.job().plan().fingerprint() != context.launch().program()) {
            throw Plan.mistake(
                    "worker " + context.worker()
                            + " has another version of the program than the driver; deploy the same one on all nodes, and resume the job");
        }
        Worker worker = new Worker(context);
        try {
            StoredPositions positions = new StoredPositions(context.job(), context.base());
            positions.restoreRules(context.job().plan());
            worker.restoreState();
            context.job().plan().steps().forEach(worker::addRunner);
            worker.openInputs(positions);
            worker.inputs.forEach(each -> each.bucket().ifPresent(worker.buckets::add));
            return worker;
        } catch (RuntimeException | Error e) {
            worker.close();
            throw e;
        }
    }

    private void restoreState() {
        Set<Integer> kept = context.job().plan().steps().stream()
                .filter(step -> step.work() instanceof Step.Keep && context.restores(step))
                .map(Step::stateId)
                .collect(Collectors.toSet());
        List<Checkpoint.Share> shares = context.base().shares();
        // With another number of workers, partitions have other owners, so any share may have keys of this one.
        for (Checkpoint.Share share :
                shares.size() == context.workers() ? List.of(shares.get(context.worker())) : shares) {
            for (Checkpoint.Chunk chunk : share.state()) {
                state.restore(
                        context.read(chunk),
                        key -> Partitions.owner(Partitions.ofStored(key), context.workers()) == context.worker()
                                && kept.contains(new ByteReader(key).fixed()));
            }
        }
    }

    private void addRunner(Step step) {
        StepRunner runner = new StepRunner(step, roundState);
        runners.add(runner);
        step.inputs().forEach(input -> runners.get(input).connect(runner));
        switch (step.work()) {
            case Step.Read _, Step.Aside _ -> {}
            case Step.Transform transform -> runner.operate(transform.operator().apply(runner));
            case Step.Keep keep -> {
                runner.operate(keep.blueprint().create(runner));
                stages.add(runner);
                awaited.add(context.job().plan().backgroundBefore(step).stream()
                        .map(before -> runners.get(before.index()))
                        .toList());
                // All workers advance a step together, so the first share has its event time for all.
                if (context.restores(step)) {
                    runner.keyed()
                            .restore(context.base()
                                    .shares()
                                    .getFirst()
                                    .eventTimes()
                                    .getOrDefault(step.label(), Long.MIN_VALUE));
                }
            }
            case Step.Write write -> {
                roundState.outboxes.add(new Outbox(runner, write, context));
                runner.operate(roundState.outboxes.getLast());
            }
        }
    }

    private void openInputs(StoredPositions positions) {
        for (InputRules rules : context.job().plan().inputs()) {
            StepRunner runner = runners.get(rules.step().index());
            runner.perform(() -> inputs.add(new InputReader(
                    rules,
                    runner,
                    roundState,
                    context.restores(rules.step()) ? positions.of(runner.label()) : List.of())));
        }
    }

    /// The number of keyed steps, and of the inputs from buckets, whose listings follow them.
    public int stages() {
        return stages.size() + buckets.size();
    }

    /// Begins a round, and reads until its time is over or the inputs have no more.
    public void read(Round round) {
        begun = roundState.nanos();
        roundState.round = round;
        if (round.committed() >= uncommitted) {
            uncommitted = Long.MAX_VALUE;
            inputs.forEach(InputReader::committed);
        }
        // A round that may not fire counts as unfinished, which keeps the event time of all steps where it is.
        isUnfinished = !round.pace().fires();
        if (round.pace().readMillis() > 0) {
            roundState.allow(round.pace().readMillis());
            inputs.forEach(InputReader::begin);
            boolean hasMore;
            do {
                hasMore = false;
                for (InputReader input : inputs) {
                    hasMore |= input.readMore();
                }
            } while (hasMore
                    && roundState.hasRoom()
                    && stages.stream().mapToLong(StepRunner::mailBytes).sum() < MAIL_BYTES_MAX);
        }
    }

    /// The mail of a stage for each worker, including this one.
    public List<byte[]> send(int stage) {
        if (stage >= stages.size()) {
            return buckets.get(stage - stages.size()).send();
        }
        StepRunner runner = stages.get(stage);
        // Partial results are only stored by their owners, so all are sent before a checkpoint.
        runner.perform(() -> runner.keyed()
                .flush(roundState.round.checkpoint() > 0 ? Long.MAX_VALUE : roundState.round.eventTime()));
        OptionalLong pending = awaited.get(stage).stream()
                .mapToLong(before -> before.keyed().nextDue())
                .min();
        return IntStream.range(0, context.workers())
                .mapToObj(worker -> runner.takeMail(worker, isUnfinished, pending))
                .toList();
    }

    /// Handles the mail of all workers, and fires. While an earlier stage of any worker still has results to emit,
    /// the event time of this stage stays, or they would be late. Nor does it pass the events that an earlier
    /// step of any worker handles in the background.
    public void receive(int stage, List<byte[]> mail) {
        if (stage >= stages.size()) {
            buckets.get(stage - stages.size()).receive(mail);
            return;
        }
        List<ByteReader> readers = mail.stream().map(ByteReader::new).toList();
        long allowed = roundState.round.eventTime();
        for (ByteReader in : readers) {
            allowed = awaited.get(stage).isEmpty() ? allowed : Math.min(allowed, in.sortable());
            int flag = in.octet();
            isUnfinished |= flag != 0;
            roundState.hasOldWorkers |= flag != 0 && flag < StepRunner.SET;
        }
        long eventTime = allowed;
        StepRunner runner = stages.get(stage);
        runner.perform(() -> {
            runner.keyed().receive(readers);
            if (!isUnfinished) {
                runner.keyed().advance(eventTime);
                roundState.allow(FIRE_MILLIS);
                isUnfinished = !runner.keyed().fire();
            }
            if (roundState.round.checkpoint() > 0) {
                runner.keyed().beforeCheckpoint();
            }
        });
    }

    /// Ends a round.
    public Report end() {
        long heapBytes = state.heapBytes()
                + stages.stream().mapToLong(stage -> stage.keyed().heapBytes()).sum();
        if (growth.update(heapBytes, roundState.round.eventTime())) {
            buckets.forEach(BucketReader::heapIsShort);
        }
        // The outboxes end first, so that the checkpoint has this round's results.
        List<Report.OfOutput> outputs = roundState.outboxes.stream()
                .map(outbox -> outbox.end(roundState.round))
                .toList();
        if (roundState.round.checkpoint() > 0) {
            storing = new FutureTask<>(capture(roundState.round.checkpoint()));
            context.background().execute(storing);
        }
        return new Report(
                runners.stream().map(StepRunner::report).toList(),
                inputs.stream().map(InputReader::report).toList(),
                Stream.concat(outputs.stream(), storeAttempts.report().stream()).toList(),
                isUnfinished,
                state.wantsCheckpoint()
                        || (uncommitted == Long.MAX_VALUE && inputs.stream().anyMatch(InputReader::hasMovedQuietly))
                        || roundState.outboxes.stream().anyMatch(Outbox::wantsCheckpoint),
                stored(),
                roundState.nanos() - begun);
    }

    private Callable<Checkpoint.Share> capture(long number) {
        uncommitted = number;
        var entries = state.capture();
        var results = roundState.outboxes.stream().map(Outbox::capture).toList();
        List<byte[]> positions = inputs.stream()
                .map(input -> new ByteWriter()
                        .text(input.label())
                        .block(input.position())
                        .take())
                .toList();
        Map<String, Long> eventTimes = stages.stream()
                .collect(Collectors.toMap(
                        StepRunner::label, stage -> stage.keyed().eventTime()));
        ChunkWriter chunks = new ChunkWriter(
                Archive.ofJob(context.job().store().orElseThrow(), context.job().name()),
                number,
                context.launch().id() + "-" + context.worker(),
                storeAttempts::perform);
        return () -> new Checkpoint.Share(
                entries.apply(chunks),
                chunks.finish(positions),
                eventTimes,
                results.stream().flatMap(each -> each.apply(chunks).stream()).toList());
    }

    private Optional<Checkpoint.Share> stored() {
        FutureTask<Checkpoint.Share> task = storing;
        if (task == null || !task.isDone()) {
            return Optional.empty();
        } else if (task.state() == Future.State.FAILED) {
            throw ExecutionFailure.of("the checkpoint of worker " + context.worker(), task.exceptionNow());
        }
        storing = null;
        return Optional.of(task.resultNow());
    }

    @Override
    public void close() {
        storeAttempts.close();
        state.close();
        growth.close();
        roundState.outboxes.forEach(Outbox::close);
        for (InputReader input : inputs) {
            try {
                input.close();
            } catch (IOException | RuntimeException e) {
                LOG.warn("the {} cannot be closed: {}", input.label(), e.toString());
            }
        }
    }
}
