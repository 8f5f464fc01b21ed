package dev.hypha.stream.internal.worker;

import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.data.ByteWriter;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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

    private final Seat seat;
    private final LoggedState state;
    private final Shift shift;
    private final List<Station> stations = new ArrayList<>();
    private final List<Station> stages = new ArrayList<>();
    private final List<Intake> intakes = new ArrayList<>();
    private @Nullable FutureTask<Checkpoint.Share> storing;
    private boolean isUnfinished;
    private long begun;

    private Worker(Seat seat) throws IOException {
        this.seat = seat;
        this.state = new LoggedState(seat.job().state().open());
        this.shift = new Shift(seat, state);
    }

    /// Restores a worker.
    public static Worker open(Seat seat) throws IOException {
        if (seat.job().plan().fingerprint() != seat.launch().program()) {
            throw Plan.mistake(
                    "worker " + seat.worker()
                            + " has another version of the program than the driver; deploy the same one on all nodes, and resume the job");
        }
        Worker worker = new Worker(seat);
        try {
            worker.restoreState();
            seat.job().plan().steps().forEach(worker::addStation);
            worker.openInputs();
            return worker;
        } catch (RuntimeException | Error e) {
            worker.close();
            throw e;
        }
    }

    private void restoreState() {
        Set<Integer> kept = seat.job().plan().steps().stream()
                .filter(step -> step.work() instanceof Step.Keep && seat.restores(step))
                .map(Step::stateId)
                .collect(Collectors.toSet());
        List<Checkpoint.Share> shares = seat.base().shares();
        for (Checkpoint.Share share : shares.size() == seat.workers() ? List.of(shares.get(seat.worker())) : shares) {
            for (Checkpoint.Chunk chunk : share.state()) {
                state.restore(
                        seat.read(chunk),
                        key -> Partitions.owner(Partitions.ofStored(key), seat.workers()) == seat.worker()
                                && kept.contains(new ByteReader(key).fixed()));
            }
        }
    }

    private void addStation(Step step) {
        Station station = new Station(step, shift);
        stations.add(station);
        step.inputs().forEach(input -> stations.get(input).connect(station));
        switch (step.work()) {
            case Step.Read _, Step.Aside _ -> {}
            case Step.Transform transform ->
                station.operate(transform.operator().apply(station));
            case Step.Keep keep -> {
                station.operate(keep.blueprint().create(station));
                stages.add(station);
                if (seat.restores(step)) {
                    station.keyed()
                            .advance(seat.base()
                                    .shares()
                                    .getFirst()
                                    .eventTimes()
                                    .getOrDefault(step.label(), Long.MIN_VALUE));
                }
            }
            case Step.Write write -> {
                shift.outboxes.add(new Outbox(step, write, seat));
                station.operate(shift.outboxes.getLast());
            }
        }
    }

    private void openInputs() {
        Map<String, List<byte[]>> positions = new HashMap<>();
        seat.base().shares().stream()
                .flatMap(share -> share.positions().stream())
                .forEach(chunk -> {
                    for (ByteReader in = new ByteReader(seat.read(chunk)); in.hasMore(); ) {
                        positions
                                .computeIfAbsent(in.text(), _ -> new ArrayList<>())
                                .add(in.block());
                    }
                });
        positions.keySet().retainAll(seat.launch().point().kept());
        for (InputRules rules : seat.job().plan().inputs()) {
            Station station = stations.get(rules.step().index());
            station.perform(() ->
                    intakes.add(new Intake(rules, station, shift, positions.getOrDefault(station.label(), List.of()))));
        }
    }

    /// The number of keyed steps.
    public int stages() {
        return stages.size();
    }

    /// Begins a round, and reads until its time is over or the inputs have no more.
    public void read(Round round) {
        begun = shift.nanos();
        shift.round = round;
        isUnfinished = !round.pace().fires();
        if (round.pace().readMillis() > 0) {
            shift.allow(round.pace().readMillis());
            intakes.forEach(Intake::begin);
            boolean hasMore;
            do {
                hasMore = false;
                for (Intake intake : intakes) {
                    hasMore |= intake.readMore();
                }
            } while (hasMore
                    && shift.hasRoom()
                    && stages.stream().mapToLong(Station::mailBytes).sum() < MAIL_BYTES_MAX);
        }
    }

    /// The mail of a stage for each worker, including this one.
    public List<byte[]> send(int stage) {
        Station station = stages.get(stage);
        station.perform(
                () -> station.keyed().flush(shift.round.checkpoint() > 0 ? Long.MAX_VALUE : shift.round.eventTime()));
        return IntStream.range(0, seat.workers())
                .mapToObj(worker -> station.takeMail(worker, isUnfinished))
                .toList();
    }

    /// Handles the mail of all workers, and fires. While an earlier stage of any worker still has results to emit,
    /// the event time of this stage stays, or they would be late.
    public void receive(int stage, List<byte[]> mail) {
        List<ByteReader> readers = mail.stream().map(ByteReader::new).toList();
        for (ByteReader in : readers) {
            isUnfinished |= in.flag();
        }
        Station station = stages.get(stage);
        station.perform(() -> {
            station.keyed().receive(readers);
            if (!isUnfinished) {
                station.keyed().advance(shift.round.eventTime());
                shift.allow(FIRE_MILLIS);
                isUnfinished = !station.keyed().fire();
            }
        });
    }

    /// Ends a round.
    public Report end() {
        List<Report.OfOutput> outputs =
                shift.outboxes.stream().map(outbox -> outbox.end(shift.round)).toList();
        if (shift.round.checkpoint() > 0) {
            storing = new FutureTask<>(capture(shift.round.checkpoint()));
            seat.background().execute(storing);
        }
        return new Report(
                stations.stream().map(Station::report).toList(),
                intakes.stream().map(Intake::report).toList(),
                outputs,
                isUnfinished,
                state.wantsCheckpoint() || shift.outboxes.stream().anyMatch(Outbox::wantsCheckpoint),
                stored(),
                shift.nanos() - begun);
    }

    private Callable<Checkpoint.Share> capture(long number) {
        var entries = state.capture();
        var results = shift.outboxes.stream().map(Outbox::capture).toList();
        List<byte[]> positions = intakes.stream()
                .map(intake -> new ByteWriter()
                        .text(intake.label())
                        .block(intake.position())
                        .take())
                .toList();
        Map<String, Long> eventTimes = stages.stream()
                .collect(Collectors.toMap(Station::label, stage -> stage.keyed().eventTime()));
        ChunkWriter chunks = new ChunkWriter(
                Archive.ofJob(seat.job().store().orElseThrow(), seat.job().name()),
                number,
                seat.launch().id() + "-" + seat.worker());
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
            throw Breakdown.of("the checkpoint of worker " + seat.worker(), task.exceptionNow());
        }
        storing = null;
        return Optional.of(task.resultNow());
    }

    @Override
    public void close() {
        state.close();
        shift.outboxes.forEach(Outbox::close);
        for (Intake intake : intakes) {
            try {
                intake.close();
            } catch (IOException | RuntimeException e) {
                LOG.warn("the {} cannot be closed: {}", intake.label(), e.toString());
            }
        }
    }
}
