package dev.hypha.graph;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What becomes of the messages and the values of a [VertexProgram].
@Timeout(120)
class SentMessagesTest {
    @TempDir
    private Path folder;

    /// A program of two supersteps, whose values have the type of its messages.
    record TwoSteps<T>(
            ValueType<T> valueType,
            Optional<BinaryOperator<T>> combiner,
            Consumer<VertexProgram.Vertex<T, T>> first,
            BiConsumer<VertexProgram.Vertex<T, T>, Iterable<T>> second)
            implements VertexProgram<T, T> {
        @Override
        public ValueType<T> messageType() {
            return valueType;
        }

        @Override
        public int superstepsMax() {
            return 2;
        }

        @Override
        public T initial(Superstep superstep, int vertex) {
            return null;
        }

        @Override
        public void compute(Vertex<T, T> vertex, Iterable<T> messages) {
            if (vertex.superstep().number() == 1) {
                first.accept(vertex);
            } else {
                second.accept(vertex, messages);
            }
        }
    }

    private static long[] joined(long[] one, long[] other) {
        return LongStream.concat(LongStream.of(one), LongStream.of(other)).toArray();
    }

    private static long[] heardByFirst(Optional<BinaryOperator<long[]>> combiner, int workers)
            throws InterruptedException {
        TwoSteps<long[]> program = new TwoSteps<>(
                ValueType.LONGS,
                combiner,
                vertex -> vertex.send(1, new long[] {vertex.id()}),
                (vertex, heard) -> vertex.value(StreamSupport.stream(heard.spliterator(), false)
                        .reduce(new long[0], SentMessagesTest::joined)));
        return (long[])
                Jobs.results(GraphJob.of(Jobs.chain(50), program).partitions(6).workers(workers))
                        .get("1");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 6})
    void theirOrderDependsNeitherOnTheWorkersNorOnACombiner(int workers) throws InterruptedException {
        long[] plain = heardByFirst(Optional.empty(), 1);

        assertEquals(50, plain.length);
        assertArrayEquals(plain, heardByFirst(Optional.empty(), workers));
        assertArrayEquals(plain, heardByFirst(Optional.of(SentMessagesTest::joined), workers));
    }

    @Test
    void aPartitionSendsOneCombinedMessageToEachReceiver() throws InterruptedException {
        TwoSteps<Long> program = new TwoSteps<>(
                ValueType.LONG,
                Optional.of(Long::sum),
                vertex -> vertex.send(1, 1L),
                (vertex, sum) -> sum.forEach(vertex::value));
        AtomicLong messages = new AtomicLong();

        Map<String, Object> sums = Jobs.results(GraphJob.of(Jobs.chain(1000), program)
                .partitions(4)
                .workers(2)
                .listener(progress -> messages.set(progress.messages())));

        assertEquals(1000L, sums.get("1"));
        assertEquals(4, messages.get());
    }

    private static final ValueType<AtomicLong> COUNTER = new ValueType<>() {
        @Override
        public void write(AtomicLong value, ColumnWriter out) throws IOException, InterruptedException {
            out.writeLong(value.get());
        }

        @Override
        public AtomicLong read(ColumnReader in) throws IOException, InterruptedException {
            return new AtomicLong(in.readLong());
        }

        @Override
        public String toResultText(AtomicLong value) {
            return value + "x";
        }
    };

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void aCombinerMayChangeEitherArgument(boolean broadcasts, boolean changesFirst) throws Exception {
        BinaryOperator<AtomicLong> combiner = (one, other) -> {
            AtomicLong sum = changesFirst ? one : other;
            sum.set(one.get() + other.get());
            return sum;
        };
        Consumer<VertexProgram.Vertex<AtomicLong, AtomicLong>> sender = vertex -> {
            AtomicLong shared = new AtomicLong(1);
            if (broadcasts) {
                vertex.sendToNeighbours(shared);
            } else {
                IntStream.range(0, vertex.outDegree()).forEach(edge -> vertex.send(vertex.neighbour(edge), shared));
            }
        };

        assertEquals(
                "1 null\n2 null\n3 2x\n4 2x\n5 2x\n",
                written(
                        "1 3, 2 3, 1 4, 2 4, 1 5, 2 5",
                        new TwoSteps<>(
                                COUNTER, Optional.of(combiner), sender, (vertex, sum) -> sum.forEach(vertex::value))));
    }

    @SuppressWarnings("ArrayRecordComponent") // a message that a combiner can change
    private record Tally(long id, long[] counts) {}

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void recordsWithArraysAreCopiedWithoutTheirType(boolean changesFirst) throws Exception {
        AtomicLong writes = new AtomicLong();
        ValueType<Tally> type = new ValueType<>() {
            @Override
            public void write(Tally tally, ColumnWriter out) throws IOException, InterruptedException {
                writes.incrementAndGet();
                out.writeLong(tally.id());
                ValueType.LONGS.write(tally.counts(), out);
            }

            @Override
            public Tally read(ColumnReader in) throws IOException, InterruptedException {
                return new Tally(in.readLong(), ValueType.LONGS.read(in));
            }

            @Override
            public String toResultText(Tally tally) {
                return Long.toString(tally.counts()[0]);
            }
        };
        BinaryOperator<Tally> combiner = (one, other) -> {
            Tally sum = changesFirst ? one : other;
            sum.counts()[0] = one.counts()[0] + other.counts()[0];
            return sum;
        };
        TwoSteps<Tally> program = new TwoSteps<>(
                type,
                Optional.of(combiner),
                vertex -> vertex.sendToNeighbours(new Tally(vertex.id(), new long[] {1})),
                (vertex, sum) -> sum.forEach(vertex::value));

        assertEquals("1 null\n2 null\n3 2\n4 2\n5 2\n", written("1 3, 2 3, 1 4, 2 4, 1 5, 2 5", program));
        assertEquals(1, writes.get());
    }

    /// Its constructor makes no copy of a value that is above 2.
    @SuppressWarnings("ArrayRecordComponent") // likewise
    private record Halved(long[] value) {
        Halved {
            value = new long[] {value[0] > 2 ? value[0] / 2 : value[0]};
        }
    }

    @Test
    void aCombinerGetsNoCopyThatAConstructorHasChanged() throws Exception {
        ValueType<Halved> type = new ValueType<>() {
            @Override
            public void write(Halved halved, ColumnWriter out) throws IOException, InterruptedException {
                out.writeLong(halved.value()[0]);
            }

            @Override
            public Halved read(ColumnReader in) throws IOException, InterruptedException {
                return new Halved(new long[] {in.readLong()});
            }
        };
        TwoSteps<Halved> program = new TwoSteps<>(
                type,
                Optional.of(BinaryOperator.maxBy(Comparator.comparingLong(each -> each.value()[0]))),
                vertex -> vertex.sendToNeighbours(new Halved(new long[] {vertex.id()})),
                (vertex, best) -> best.forEach(vertex::value));

        Map<String, Object> best =
                Jobs.results(GraphJob.of(Jobs.graph("1 3, 40 3"), program).workers(1));

        assertArrayEquals(new long[] {20}, ((Halved) best.get("3")).value());
    }

    private record Offer(long distance, List<Long> via) {}

    @Test
    void aCombinerGetsWhatTheTypeOfItsMessagesDoesNotWrite() throws Exception {
        ValueType<Offer> withoutRoute = new ValueType<>() {
            @Override
            public void write(Offer offer, ColumnWriter out) throws IOException, InterruptedException {
                out.writeLong(offer.distance());
            }

            @Override
            public Offer read(ColumnReader in) throws IOException, InterruptedException {
                return new Offer(in.readLong(), List.of());
            }
        };
        TwoSteps<Offer> program = new TwoSteps<>(
                withoutRoute,
                Optional.of(BinaryOperator.minBy(Comparator.comparingLong(Offer::distance))),
                vertex -> vertex.sendToNeighbours(new Offer(vertex.id(), List.of(vertex.id()))),
                (vertex, best) -> best.forEach(vertex::value));

        assertEquals(
                new Offer(1, List.of(1L)),
                Jobs.results(GraphJob.of(Jobs.graph("1 3, 2 3"), program).workers(1))
                        .get("3"));
    }

    @Test
    void arraysAreWrittenAsTheirElements() throws Exception {
        TwoSteps<long[]> program = new TwoSteps<>(
                ValueType.LONGS,
                Optional.empty(),
                vertex -> vertex.value(LongStream.range(1, vertex.id()).toArray()),
                (_, _) -> {});

        assertEquals("1 []\n3 [1,2]\n", written("1 3", program));
    }

    private String written(String edges, GraphProgram program) throws Exception {
        GraphJob.of(Jobs.graph(edges), program).sink(FileSink.into(folder)).run();
        return Files.readString(folder.resolve("part-00000"));
    }
}
