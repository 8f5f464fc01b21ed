package dev.hypha.stream.internal.worker;

import dev.hypha.stream.Broken;
import dev.hypha.stream.Columns;
import dev.hypha.stream.DataType;
import dev.hypha.stream.StreamException;
import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.data.ByteWriter;
import dev.hypha.stream.internal.data.ColumnArrays;
import dev.hypha.stream.internal.data.Erasure;
import dev.hypha.stream.internal.plan.InputRules;
import dev.hypha.stream.internal.plan.Step;
import dev.hypha.stream.internal.state.Checkpoint.Latest;
import dev.hypha.stream.spi.Emitter;
import dev.hypha.stream.spi.Source;
import dev.hypha.stream.spi.Source.Supply;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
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
final class Intake implements Emitter<Object>, Closeable {
    /// How many rounds of reading a partition may be ahead of event time. This bounds the number of open windows
    /// while a backlog is read.
    private static final int ROUNDS_AHEAD = 8;

    private final class Lane {
        final Deque<Long> ahead = new ArrayDeque<>();
        Source.Partition<Object> partition;
        Latest latest;
        Supply supply = Supply.MORE;
        boolean moves;
        boolean isLeftOut;

        Lane(Source.Partition<Object> partition) {
            this.partition = partition;
            this.latest = restored.getOrDefault(partition.id(), new Latest(Long.MIN_VALUE, shift.round.now()));
        }

        void read() {
            long before = station.passedOn();
            shift.observed = Long.MIN_VALUE;
            station.perform(() -> supply = partition.read(Intake.this));
            moves = station.passedOn() > before;
            // An outage is no silence: the producers could not write either.
            if (supply == Supply.UNAVAILABLE || (rules.isTimed() ? shift.observed != Long.MIN_VALUE : moves)) {
                latest = latest.max(new Latest(shift.observed, shift.round.now()));
                newest = newest.max(latest);
            }
            isLeftOut = supply == Supply.CAUGHT_UP && shift.round.now() - latest.seenAt() >= rules.silence();
        }

        /// Called once in a round.
        boolean isFarAhead() {
            if (latest.time() != Long.MIN_VALUE && ahead.size() < ROUNDS_AHEAD) {
                ahead.add(latest.time() - rules.disorder());
            }
            ahead.removeIf(time -> time <= shift.round.eventTime());
            return ahead.size() == ROUNDS_AHEAD && shift.round.pace().aligns();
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
    private final Station station;
    private final Shift shift;
    private final DataType<Object> type;
    private final Source.Reader<Object> reader;
    private final Map<String, Latest> restored = new HashMap<>();

    /// The partition that was read last is at the end.
    private final SequencedMap<String, Lane> lanes = new LinkedHashMap<>();

    private final Deque<Lane> backlog = new ArrayDeque<>();
    private @Nullable ColumnArrays<Object> columns;
    private Latest newest = Latest.NONE;
    private boolean isComplete;

    /// Opens the reader.
    ///
    /// @param stored what [#position] has returned on each worker
    Intake(InputRules rules, Station station, Shift shift, List<byte[]> stored) throws IOException {
        this.rules = rules;
        this.station = station;
        this.shift = shift;
        this.type = Erasure.of(((Step.Read) station.step.work()).type());
        List<byte[]> positions = new ArrayList<>();
        for (byte[] bytes : stored) {
            ByteReader in = new ByteReader(bytes);
            positions.add(in.block());
            while (in.hasMore()) {
                restored.merge(in.text(), new Latest(in.number(), in.number()), Latest::max);
            }
        }
        Seat seat = shift.seat;
        this.reader = seat.job()
                .plan()
                .source(station.step)
                .open(new Source.Context<>(
                        seat.job().name(),
                        type,
                        seat.worker(),
                        seat.workers(),
                        positions,
                        Duration.ofMillis(rules.silence())));
    }

    String label() {
        return station.label();
    }

    /// Begins a round. Each partition without a known backlog is read, so that its silence is always current.
    void begin() {
        station.perform(this::list);
        backlog.clear();
        for (Lane lane : lanes.values()) {
            if (lane.supply == Supply.CAUGHT_UP || lane.supply == Supply.UNAVAILABLE) {
                lane.read();
            }
            if (lane.supply == Supply.MORE && !lane.isFarAhead()) {
                backlog.add(lane);
            }
        }
        if (lanes.values().stream().noneMatch(lane -> lane.supply == Supply.UNAVAILABLE)) {
            restored.clear();
        }
    }

    private void list() throws IOException {
        Set<String> listed = new HashSet<>();
        for (Source.Partition<Object> partition : reader.partitions()) {
            lanes.computeIfAbsent(partition.id(), _ -> new Lane(partition)).partition = partition;
            listed.add(partition.id());
        }
        lanes.keySet().retainAll(listed);
        isComplete = reader.isComplete();
    }

    /// Reads from the next partition with a backlog, and returns whether one is left.
    boolean readMore() {
        Lane lane = backlog.poll();
        if (lane != null) {
            lane.read();
            lanes.putLast(lane.partition.id(), lane);
            if (lane.supply == Supply.MORE) {
                backlog.add(lane);
            }
        }
        return !backlog.isEmpty();
    }

    Report.OfInput report() {
        Report.OfInput none =
                new Report.OfInput(Optional.empty(), List.of(), newest, isComplete ? Supply.ENDED : Supply.CAUGHT_UP);
        return lanes.values().stream().map(Lane::report).reduce(none, Report.OfInput::merge);
    }

    byte[] position() {
        ByteWriter out = new ByteWriter().block(reader.position());
        Map<String, Latest> times = new HashMap<>(restored);
        lanes.forEach((id, lane) -> times.put(id, lane.latest));
        times.forEach((id, latest) -> out.text(id).number(latest.time()).number(latest.seenAt()));
        return out.take();
    }

    @Override
    public void emit(Object event) {
        station.emit(event, 0);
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
        station.emitColumns(columns(), Objects.checkIndex(rows, Columns.ROWS + 1));
    }

    @Override
    public void broken(Broken input) {
        if (!station.setAside(input)) {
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
