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
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Function;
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

    @Test
    void aCombinerMayChangeAnArray() throws Exception {
        TwoSteps<long[]> program = new TwoSteps<>(
                ValueType.LONGS,
                Optional.of((one, other) -> {
                    one[0] += other[0];
                    return one;
                }),
                vertex -> vertex.sendToNeighbours(new long[] {1}),
                (vertex, sum) -> sum.forEach(vertex::value));

        assertEquals("1 null\n2 null\n3 [2]\n4 [2]\n5 [2]\n", written("1 3, 2 3, 1 4, 2 4, 1 5, 2 5", program));
    }

    private static final List<double[]> CENTRES = List.of(new double[] {0}, new double[] {1}, new double[] {2});

    @SuppressWarnings("ArrayRecordComponent") // it is compared by identity
    private record Near(double[] centre) {}

    @Test
    void aCombinerGetsTheConstantArraysThatATypeReadsBack() throws Exception {
        assertEquals(List.of(1, 1, 1), nearestCentres(centre -> centre, centre -> centre));
        assertEquals(List.of(1, 1, 1), nearestCentres(Near::new, Near::centre));
    }

    private static <M> List<Integer> nearestCentres(Function<double[], M> messageOf, Function<M, double[]> centreOf)
            throws InterruptedException {
        ValueType<M> byIndex = new ValueType<>() {
            @Override
            public void write(M message, ColumnWriter out) throws IOException, InterruptedException {
                out.writeInt(CENTRES.indexOf(centreOf.apply(message)));
            }

            @Override
            public M read(ColumnReader in) throws IOException, InterruptedException {
                return messageOf.apply(CENTRES.get(in.readInt()));
            }
        };
        Queue<Integer> heard = new ConcurrentLinkedQueue<>();
        TwoSteps<M> program = new TwoSteps<>(
                byIndex,
                Optional.of(BinaryOperator.minBy(Comparator.comparingDouble(each -> centreOf.apply(each)[0]))),
                vertex -> vertex.sendToNeighbours(messageOf.apply(CENTRES.get((int) vertex.id() % 3))),
                (_, nearest) -> nearest.forEach(each -> heard.add(CENTRES.indexOf(centreOf.apply(each)))));

        GraphJob.of(Jobs.graph("1 3, 2 3, 1 4, 2 4, 1 5, 2 5"), program)
                .workers(1)
                .sink(GraphSink.callback((_, _) -> {}))
                .run();
        return List.copyOf(heard);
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
