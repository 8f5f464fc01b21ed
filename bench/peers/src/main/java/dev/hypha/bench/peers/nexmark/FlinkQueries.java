package dev.hypha.bench.peers.nexmark;

import dev.hypha.bench.peers.FlinkJob;
import dev.hypha.bench.peers.nexmark.Model.Auction;
import dev.hypha.bench.peers.nexmark.Model.Bid;
import dev.hypha.bench.peers.nexmark.Model.Figure;
import dev.hypha.bench.peers.nexmark.Model.Person;
import dev.hypha.bench.peers.nexmark.Model.Prices;
import dev.hypha.bench.peers.nexmark.Model.Recent;
import dev.hypha.bench.peers.nexmark.Model.Sale;
import dev.hypha.bench.peers.nexmark.Model.Suggestion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.StreamSupport;
import org.apache.flink.api.common.functions.JoinFunction;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.api.common.state.ListState;
import org.apache.flink.api.common.state.ListStateDescriptor;
import org.apache.flink.api.common.state.ValueState;
import org.apache.flink.api.common.state.ValueStateDescriptor;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.functions.KeyedProcessFunction;
import org.apache.flink.streaming.api.functions.co.KeyedCoProcessFunction;
import org.apache.flink.streaming.api.windowing.assigners.SlidingEventTimeWindows;
import org.apache.flink.streaming.api.windowing.assigners.TumblingEventTimeWindows;
import org.apache.flink.util.Collector;

/// The queries in Flink's DataStream API, with a parallelism of two and state on the heap.
@SuppressWarnings("SameNameButDifferent") // each kind of Flink's functions has its own Context
final class FlinkQueries {
    private final FlinkJob job = new FlinkJob(2);
    private final Path folder;

    private FlinkQueries(Path folder) {
        this.folder = folder;
    }

    static void run(int query, Path input, Path output) throws Exception {
        FlinkQueries queries = new FlinkQueries(input);
        queries.job.write(queries.query(query), output);
    }

    private DataStream<Person> people() {
        return FlinkJob.timed(job.read(folder.resolve("people"), Person.class), (person, _) -> person.time());
    }

    private DataStream<Auction> auctions() {
        return FlinkJob.timed(job.read(folder.resolve("auctions"), Auction.class), (auction, _) -> auction.time());
    }

    private DataStream<Bid> bids() {
        return FlinkJob.timed(job.read(folder.resolve("bids"), Bid.class), (bid, _) -> bid.time());
    }

    private DataStream<?> query(int number) {
        SlidingEventTimeWindows sliding = SlidingEventTimeWindows.of(Model.WINDOW, Model.SLIDE);
        return switch (number) {
            case 1 -> bids().map(Bid::inEuros);
            case 2 -> bids().filter(Bid::isSelected).map(bid -> new Figure(bid.auction(), bid.price()));
            case 3 ->
                people().filter(Person::isLocal)
                        .keyBy(Person::id)
                        .connect(auctions().filter(Auction::isSuggested).keyBy(Auction::seller))
                        .process(new Suggestions());
            case 4 ->
                sales().map(sale -> new Prices(sale.category(), sale.price(), 1))
                        .keyBy(Prices::category)
                        .window(sliding)
                        .reduce(Prices::plus)
                        .map(Prices::average);
            case 5 ->
                bids().map(bid -> new Figure(bid.auction(), 1))
                        .keyBy(Figure::id)
                        .window(sliding)
                        .reduce((one, other) -> new Figure(one.id(), one.value() + other.value()))
                        .windowAll(TumblingEventTimeWindows.of(Model.SLIDE))
                        .reduce(Figure::larger);
            case 6 -> sales().keyBy(Sale::seller).process(new RecentPrices());
            case 7 ->
                bids().keyBy(bid -> bid.auction() % 64)
                        .window(TumblingEventTimeWindows.of(Model.WINDOW))
                        .reduce(Bid::best)
                        .windowAll(TumblingEventTimeWindows.of(Model.WINDOW))
                        .reduce(Bid::best);
            case 8 ->
                people().join(auctions())
                        .where(Person::id)
                        .equalTo(Auction::seller)
                        .window(TumblingEventTimeWindows.of(Model.WINDOW))
                        .apply((JoinFunction<Person, Auction, Suggestion>) Suggestion::of);
            default -> sales();
        };
    }

    private DataStream<Sale> sales() {
        return auctions().keyBy(Auction::id).connect(bids().keyBy(Bid::auction)).process(new Winners());
    }

    @SuppressWarnings("NullAway.Init") // Flink calls open first
    private static final class Suggestions extends KeyedCoProcessFunction<Long, Person, Auction, Suggestion> {
        private transient ValueState<Person> seller;
        private transient ListState<Auction> early;

        @Override
        public void open(OpenContext context) {
            seller = getRuntimeContext().getState(new ValueStateDescriptor<>("seller", Person.class));
            early = getRuntimeContext().getListState(new ListStateDescriptor<>("early", Auction.class));
        }

        @Override
        public void processElement1(Person person, Context context, Collector<Suggestion> out) throws Exception {
            seller.update(person);
            early.get().forEach(auction -> out.collect(Suggestion.of(person, auction)));
            early.clear();
        }

        @Override
        public void processElement2(Auction auction, Context context, Collector<Suggestion> out) throws Exception {
            if (seller.value() == null) {
                early.add(auction);
            } else {
                out.collect(Suggestion.of(seller.value(), auction));
            }
        }
    }

    @SuppressWarnings("NullAway.Init") // Flink calls open first
    private static final class RecentPrices extends KeyedProcessFunction<Long, Sale, Figure> {
        private transient ValueState<Recent> prices;

        @Override
        public void open(OpenContext context) {
            prices = getRuntimeContext().getState(new ValueStateDescriptor<>("prices", Recent.class));
        }

        @Override
        public void processElement(Sale sale, Context context, Collector<Figure> out) throws IOException {
            prices.update(
                    Objects.requireNonNullElse(prices.value(), Recent.NONE).with(sale.price()));
            out.collect(new Figure(sale.seller(), prices.value().average()));
        }
    }

    @SuppressWarnings("NullAway.Init") // Flink calls open first
    private static final class Winners extends KeyedCoProcessFunction<Long, Auction, Bid, Sale> {
        private transient ValueState<Auction> auction;
        private transient ValueState<Bid> best;
        private transient ListState<Bid> early;

        @Override
        public void open(OpenContext context) {
            auction = getRuntimeContext().getState(new ValueStateDescriptor<>("auction", Auction.class));
            best = getRuntimeContext().getState(new ValueStateDescriptor<>("best", Bid.class));
            early = getRuntimeContext().getListState(new ListStateDescriptor<>("early", Bid.class));
        }

        @Override
        public void processElement1(Auction opened, Context context, Collector<Sale> out) throws Exception {
            auction.update(opened);
            context.timerService().registerEventTimeTimer(opened.expires());
            for (Bid bid : early.get()) {
                processElement2(bid, context, out);
            }
            early.clear();
        }

        @Override
        public void processElement2(Bid bid, Context context, Collector<Sale> out) throws Exception {
            if (auction.value() == null) {
                early.add(bid);
                context.timerService().registerEventTimeTimer(bid.droppedAt());
            } else if (auction.value().accepts(bid)) {
                best.update(bid.best(Objects.requireNonNullElse(best.value(), bid)));
            }
        }

        @Override
        public void onTimer(long now, OnTimerContext context, Collector<Sale> out) throws Exception {
            if (auction.value() == null) {
                early.update(StreamSupport.stream(early.get().spliterator(), false)
                        .filter(bid -> bid.time() >= now)
                        .toList());
            } else if (auction.value().expires() == now) {
                if (best.value() != null) {
                    out.collect(Sale.of(auction.value(), best.value()));
                }
                auction.clear();
                best.clear();
            }
        }
    }
}
