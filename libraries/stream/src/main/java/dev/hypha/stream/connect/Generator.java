package dev.hypha.stream.connect;

import dev.hypha.stream.Columns;
import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.data.ByteWriter;
import dev.hypha.stream.spi.Emitter;
import dev.hypha.stream.spi.Source;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/// A source that computes each event from its number, for tests and benchmarks. The same number must always give the
/// same event. Workers take turns with blocks of [Columns#ROWS] numbers. Immutable.
public final class Generator<T> implements Source<T> {
    /// Divisible by each number of workers up to 6.
    private static final int PARTITIONS = 60;

    /// Computes events without creating objects.
    @FunctionalInterface
    public interface Filler<T> {
        /// Sets every field of the events with the numbers from `first` on.
        void fill(long first, int rows, Columns<T> into);
    }

    private interface Producer<T> {
        void emit(long first, int rows, Emitter<T> out);
    }

    private final Producer<T> producer;
    private final long count;
    private final long perSecond;

    private Generator(Producer<T> producer, long count, long perSecond) {
        if (count < 0 || perSecond < 1) {
            throw new IllegalArgumentException(
                    "a generator has at least 0 events and 1 a second, was " + count + " and " + perSecond);
        }
        this.producer = producer;
        this.count = count;
        this.perSecond = perSecond;
    }

    /// Generates events without end, as fast as the job takes them.
    public static <T> Generator<T> of(LongFunction<T> event) {
        return new Generator<>(
                (first, rows, out) -> {
                    for (int row = 0; row < rows; row++) {
                        out.emit(event.apply(first + row));
                    }
                },
                Long.MAX_VALUE,
                Long.MAX_VALUE);
    }

    /// As [#of], for records that are made column by column.
    public static <T> Generator<T> ofColumns(Filler<T> filler) {
        return new Generator<>(
                (first, rows, out) -> {
                    filler.fill(first, rows, out.columns());
                    out.emitColumns(rows);
                },
                Long.MAX_VALUE,
                Long.MAX_VALUE);
    }

    /// Ends after a number of events.
    public Generator<T> limit(long events) {
        return new Generator<>(producer, events, perSecond);
    }

    /// Generates at most this many events in a second. One worker then generates all of them, in order.
    public Generator<T> perSecond(long events) {
        return new Generator<>(producer, count, events);
    }

    @Override
    public String kind() {
        return "generator";
    }

    @Override
    public boolean isReplayable() {
        return true;
    }

    @Override
    public Source.Reader<T> open(Source.Context<T> context) {
        return new Share(context);
    }

    /// The blocks of one worker. It always continues with its smallest number, so they have one event time.
    private final class Share implements Source.Reader<T>, Source.Partition<T> {
        private final PriorityQueue<Long> next = new PriorityQueue<>();
        private final String id;
        private final long begun = System.nanoTime();
        private long emitted;

        Share(Source.Context<T> context) {
            id = "generator " + (context.worker() + 1) + " of " + context.workers();
            for (byte[] position : context.positions()) {
                for (ByteReader in = new ByteReader(position); in.hasMore(); ) {
                    next.add(in.number());
                }
            }
            if (next.isEmpty()) {
                LongStream.range(0, PARTITIONS).forEach(partition -> next.add(partition * Columns.ROWS));
            }
            next.removeIf(
                    number -> !context.owns(perSecond == Long.MAX_VALUE ? number / Columns.ROWS % PARTITIONS : 0));
        }

        @Override
        public List<Share> partitions() {
            return next.isEmpty() ? List.of() : List.of(this);
        }

        @Override
        public boolean isComplete() {
            return true;
        }

        @Override
        public byte[] position() {
            ByteWriter out = new ByteWriter();
            next.forEach(out::number);
            return out.take();
        }

        @Override
        public String id() {
            return id;
        }

        @Override
        public Source.Supply read(Emitter<T> out) {
            long first = next.element();
            if (first >= count) {
                return Source.Supply.ENDED;
            }
            long allowed = (long) ((double) (System.nanoTime() - begun) / 1e9 * (double) perSecond) - emitted;
            int rows = (int) Math.min(Math.min(allowed, count - first), Columns.ROWS - first % Columns.ROWS);
            producer.emit(first, rows, out);
            emitted += rows;
            long after = next.remove() + rows;
            next.add(rows > 0 && after % Columns.ROWS == 0 ? after + (PARTITIONS - 1L) * Columns.ROWS : after);
            return rows == allowed ? Source.Supply.CAUGHT_UP : Source.Supply.MORE;
        }
    }
}
