package dev.hypha.stream.internal.worker;

import dev.hypha.stream.Broken;
import dev.hypha.stream.BrokenRecord;
import dev.hypha.stream.Columns;
import dev.hypha.stream.DataType;
import dev.hypha.stream.StreamException;
import dev.hypha.stream.internal.data.ColumnArrays;
import dev.hypha.stream.internal.data.Erasure;
import dev.hypha.stream.internal.files.BucketReader;
import dev.hypha.stream.internal.files.TimedPartition;
import dev.hypha.stream.internal.plan.InputRules;
import dev.hypha.stream.internal.plan.Job;
import dev.hypha.stream.internal.plan.Plan;
import dev.hypha.stream.internal.plan.Step;
import dev.hypha.stream.internal.state.Checkpoint.Latest;
import dev.hypha.stream.internal.worker.StoredPositions.Position;
import dev.hypha.stream.spi.Emitter;
import dev.hypha.stream.spi.Source;
import dev.hypha.stream.spi.Source.Supply;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Reads a worker's share of one input, and follows the event time of each partition.
final class InputReader implements Emitter<Object>, Closeable {
    /// How many rounds of reading a partition may be ahead of event time. This bounds the number of open windows
    /// while a backlog is read. A session is in pieces until the slowest partition has filled its gaps, so with 8
    /// rounds sessions took three times as long.
    private static final int ROUNDS_AHEAD = 2;

    private final class PartitionState {
        final Deque<Long> ahead = new ArrayDeque<>();
        Source.Partition<Object> partition;
        Latest latest;
        Supply supply = Supply.MORE;
        boolean moves;
        boolean isLeftOut;

        PartitionState(Source.Partition<Object> partition) {
            this.partition = partition;
            this.latest = restored.getOrDefault(partition.id(), new Latest(Long.MIN_VALUE, roundState.round.now()));
            takeKnownTime();
        }

        private void takeKnownTime() {
            if (partition instanceof TimedPartition timed) {
                latest = new Latest(timed.reach(latest.time()), latest.seenAt());
            }
        }

        void read() {
            long before = runner.passedOn();
            roundState.observed = Long.MIN_VALUE;
            runner.perform(() -> supply = partition.read(InputReader.this));
            moves = runner.passedOn() > before;
            if (partition instanceof TimedPartition timed) {
                timed.observe(roundState.observed);
            }
            // An outage is no silence: the producers could not write either.
            if (supply == Supply.UNAVAILABLE || (rules.isTimed() ? roundState.observed != Long.MIN_VALUE : moves)) {
                latest = latest.max(new Latest(roundState.observed, roundState.round.now()));
                newest = newest.max(latest);
            }
            takeKnownTime();
            isLeftOut = supply == Supply.CAUGHT_UP && roundState.round.now() - latest.seenAt() >= rules.silence();
        }

        /// Called once in a round.
        boolean isFarAhead() {
            if (latest.time() != Long.MIN_VALUE && ahead.size() < ROUNDS_AHEAD) {
                ahead.add(latest.time() - rules.disorder());
            }
            ahead.removeIf(time -> time <= roundState.round.eventTime());
            return ahead.size() == ROUNDS_AHEAD && roundState.round.pace().aligns();
        }

        Report.OfInput report() {
            return new Report.OfInput(
                    isLeftOut || supply == Supply.ENDED
                            ? Optional.empty()
                            : Optional.of(new Report.OfPartition(partition.name(), latest, supply, moves)),
                    isLeftOut ? List.of(partition.name()) : List.of(),
                    Latest.NONE,
                    supply);
        }
    }

    private final InputRules rules;
    private final StepRunner runner;
    private final RoundState roundState;
    private final DataType<Object> type;
    private final Source.Reader<Object> reader;
    private final Map<String, Latest> restored = new HashMap<>();

    /// The partition that was read last is at the end.
    private final SequencedMap<String, PartitionState> partitions = new LinkedHashMap<>();

    private final Deque<PartitionState> backlog = new ArrayDeque<>();
    private @Nullable ColumnArrays<Object> columns;
    private Latest newest = Latest.NONE;
    private boolean isComplete;

    // The position of the last checkpoint, when the current one was last compared with it, and the outcome.
    private int storedHash;
    private long comparedAt = Long.MAX_VALUE;
    private boolean hasMoved;

    /// Opens the reader.
    ///
    /// @param stored what [#position] has returned on each worker
    InputReader(InputRules rules, StepRunner runner, RoundState roundState, List<Position> stored) throws IOException {
        this.rules = rules;
        this.runner = runner;
        this.roundState = roundState;
        this.type = Erasure.of(((Step.Read) runner.step.work()).type().with(runner.defaults()));
        List<byte[]> positions = new ArrayList<>();
        // No partition is ahead of its input, except after a reset of event time.
        long reached = roundState
                .context
                .base()
                .moment()
                .inputs()
                .getOrDefault(runner.label(), Latest.NONE)
                .time();
        for (Position each : stored) {
            positions.add(each.ofSource());
            each.times()
                    .forEach((id, latest) -> restored.merge(
                            id, new Latest(Math.min(latest.time(), reached), latest.seenAt()), Latest::max));
        }
        WorkerContext context = roundState.context;
        this.reader = context.job()
                .plan()
                .source(runner.step)
                .open(new Source.Context<>(
                        context.job().name(),
                        type,
                        context.worker(),
                        context.workers(),
                        positions,
                        Duration.ofMillis(rules.silence())));
        rules.ownTimes()
                .ifPresent(own -> bucket().ifPresent(objects ->
                        objects.timedBy(new InputTimes(own, rules.disorder(), runner, roundState), restored.keySet())));
    }

    String label() {
        return runner.label();
    }

    /// Begins a round. Each partition without a known backlog is read, so that its silence is always current.
    void begin() {
        long time = roundState.round.eventTime();
        bucket().ifPresent(objects -> objects.reach(Math.max(time, time + rules.disorder())));
        runner.perform(this::list);
        backlog.clear();
        for (PartitionState state : partitions.values()) {
            if (state.supply == Supply.CAUGHT_UP || state.supply == Supply.UNAVAILABLE) {
                state.read();
            }
            if (state.supply == Supply.MORE && !state.isFarAhead()) {
                backlog.add(state);
            }
        }
        // A source that is unavailable may not have listed all partitions yet, so their stored times are kept.
        if (partitions.values().stream().noneMatch(state -> state.supply == Supply.UNAVAILABLE)) {
            restored.clear();
        }
    }

    private void list() throws IOException {
        Set<String> listed = new HashSet<>();
        for (Source.Partition<Object> partition : reader.partitions()) {
            partitions.computeIfAbsent(partition.id(), _ -> new PartitionState(partition)).partition = partition;
            listed.add(partition.id());
        }
        partitions.keySet().retainAll(listed);
        isComplete = reader.isComplete();
    }

    /// Reads from the next partition with a backlog, and returns whether one is left.
    boolean readMore() {
        PartitionState state = backlog.poll();
        if (state != null) {
            state.read();
            // If the round ends here, the next one begins with the others, so that none starves.
            partitions.putLast(state.partition.id(), state);
            if (state.supply == Supply.MORE) {
                backlog.add(state);
            }
        }
        return !backlog.isEmpty();
    }

    Report.OfInput report() {
        Report.OfInput none =
                new Report.OfInput(Optional.empty(), List.of(), newest, isComplete ? Supply.ENDED : Supply.CAUGHT_UP);
        return partitions.values().stream().map(PartitionState::report).reduce(none, Report.OfInput::merge);
    }

    byte[] position() {
        Map<String, Latest> times = new HashMap<>(restored);
        partitions.forEach((id, state) -> times.put(id, state.latest));
        byte[] position = reader.position();
        storedHash = Arrays.hashCode(position);
        comparedAt = roundState.round.now();
        hasMoved = false;
        Plan plan = roundState.context.job().plan();
        return new Position(
                        position,
                        times,
                        Optional.of(runner.defaults()),
                        Optional.of(plan.uploadPause()).filter(_ -> plan.readsBucket(runner.step)))
                .bytes();
    }

    /// Whether the position has changed while the driver, which sees only events, has skipped checkpoints.
    boolean hasMovedQuietly() {
        Job job = roundState.context.job();
        if (job.skipsIdleCheckpoints()
                && roundState.round.now() - comparedAt > 2 * job.interval().toMillis()) {
            comparedAt = roundState.round.now();
            hasMoved = Arrays.hashCode(reader.position()) != storedHash;
        }
        return hasMoved;
    }

    Optional<BucketReader<?>> bucket() {
        return reader instanceof BucketReader<?> bucket ? Optional.of(bucket) : Optional.empty();
    }

    void committed() {
        runner.perform(reader::committed);
    }

    @Override
    public void emit(Object event) {
        runner.emit(event, 0);
    }

    @Override
    public ColumnArrays<Object> columns() {
        if (columns == null) {
            columns = new ColumnArrays<>(type.raw());
        }
        return columns;
    }

    @Override
    public void emitColumns(int rows) {
        runner.emitColumns(columns(), Objects.checkIndex(rows, Columns.ROWS + 1));
    }

    @Override
    public void broken(Broken input) {
        brokenRecord(BrokenRecord.of(input));
    }

    @Override
    public void brokenRecord(BrokenRecord input) {
        if (!runner.setAside(rules.keepsBrokenRecords() ? input : input.withoutKey())) {
            throw new StreamException(
                    StreamException.Kind.INPUT,
                    "the " + label() + " cannot read " + input.origin() + ": " + input.reason()
                            + "; correct the data, or set such data aside with brokenTo, and resume the job");
        }
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }
}
