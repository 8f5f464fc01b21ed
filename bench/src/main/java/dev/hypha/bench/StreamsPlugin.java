package dev.hypha.bench;

import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.checkpoint.FileCheckpointStore;
import dev.hypha.spi.internal.NodeFolder;
import dev.hypha.stream.Aggregate;
import dev.hypha.stream.Columns;
import dev.hypha.stream.Count;
import dev.hypha.stream.DataType;
import dev.hypha.stream.Event;
import dev.hypha.stream.EventStream;
import dev.hypha.stream.StreamJob;
import dev.hypha.stream.Window;
import dev.hypha.stream.Windows;
import dev.hypha.stream.connect.Generator;
import dev.hypha.stream.rocksdb.RocksState;
import dev.hypha.stream.spi.Sink;
import dev.hypha.stream.spi.TransactionalSink;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.LongToIntFunction;
import java.util.function.LongUnaryOperator;

/// Runs a keyed tumbling count for a harness that compares stream engines. The harness finds [#run] by its name.
///
/// The events are columns. With `-Dhypha.bench.style=objects` they are records that lambdas read, and with `aggregate`
/// the count is also an aggregate of the application.
public final class StreamsPlugin {
    /// How the program is written.
    enum Style {
        COLUMNS,
        OBJECTS,
        AGGREGATE
    }

    @Event
    record Bid(long key, long time, long price) {}

    private final Style style =
            Style.valueOf(System.getProperty("hypha.bench.style", "columns").toUpperCase(Locale.ROOT));

    /// For the harness.
    public StreamsPlugin() {}

    /// Counts events, and passes on each window's end, key and count.
    ///
    /// @param begin called from the first event on
    /// @param checkpoint `none`, or `heap` or `rocksdb` for exactly once with a checkpoint in files every second
    public void run(
            long events,
            int windowMillis,
            LongUnaryOperator timeOf,
            LongToIntFunction keyOf,
            Runnable begin,
            Consumer<long[]> result,
            int workers,
            String checkpoint)
            throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("hypha-bench");
        try (CheckpointStore store = FileCheckpointStore.open(folder.resolve("checkpoints"))) {
            StreamJob job = StreamJob.of((in, out) -> count(
                                    in.events("bids", Bid.class), Windows.tumbling(Duration.ofMillis(windowMillis)))
                            .to(out.sink("counts", new Callback(result))))
                    .source("bids", bids(timeOf, keyOf, begin).limit(events))
                    .workers(workers);
            if (!checkpoint.equals("none")) {
                job.exactlyOnce(store, Duration.ofSeconds(1));
            }
            if (checkpoint.equals("rocksdb")) {
                job.state(RocksState.in(folder));
            }
            job.start().join();
        } finally {
            NodeFolder.deleteTree(folder);
        }
    }

    private EventStream<Count<Long, Window>> count(EventStream<Bid> bids, Windows<Window> windows) {
        if (style == Style.COLUMNS) {
            return bids.timedByMillis(BidColumns.TIME, Duration.ZERO)
                    .keyBy(BidColumns.KEY)
                    .window(windows)
                    .count("bids");
        }
        var grouped = bids.timedByMillis(bid -> bid.time, Duration.ZERO)
                .keyBy(Long.class, bid -> bid.key)
                .window(windows);
        DataType<Count<Long, Window>> type =
                DataType.of(Count.class, DataType.of(Long.class), DataType.of(Window.class));
        return style == Style.OBJECTS
                ? grouped.count("bids")
                : grouped.aggregate("bids", Aggregate.of(Long.class, 0L, (count, _) -> count + 1, Long::sum))
                        .map(type, each -> new Count<>(each.key(), each.window(), each.value()));
    }

    private Generator<Bid> bids(LongUnaryOperator timeOf, LongToIntFunction keyOf, Runnable begin) {
        if (style != Style.COLUMNS) {
            return Generator.of(number -> {
                if (number % Columns.ROWS == 0) {
                    begin.run();
                }
                return new Bid(keyOf.applyAsInt(number), timeOf.applyAsLong(number), number);
            });
        }
        return Generator.ofColumns((first, rows, into) -> {
            begin.run();
            long[] keys = into.longs(BidColumns.KEY);
            long[] times = into.longs(BidColumns.TIME);
            long[] prices = into.longs(BidColumns.PRICE);
            for (int row = 0; row < rows; row++) {
                keys[row] = keyOf.applyAsInt(first + row);
                times[row] = timeOf.applyAsLong(first + row);
                prices[row] = first + row;
            }
        });
    }

    /// No worker is lost here, so it needs no markers. The harness would notice a repeated result.
    private record Callback(Consumer<long[]> result)
            implements TransactionalSink<Count<Long, Window>>, TransactionalSink.Transactions<Count<Long, Window>> {
        @Override
        public Sink.Writer<Count<Long, Window>> open(Sink.Context<Count<Long, Window>> context) {
            return counts -> publish(0, counts);
        }

        @Override
        public Callback openTransactions(Sink.Context<Count<Long, Window>> context) {
            return this;
        }

        @Override
        public long published() {
            return 0;
        }

        @Override
        public void publish(long number, Iterable<Count<Long, Window>> counts) {
            counts.forEach(count ->
                    result.accept(new long[] {count.window().end().toEpochMilli(), count.key(), count.count()}));
        }
    }
}
