package dev.hypha.bench.peers.nexmark;

import dev.hypha.bench.peers.nexmark.Model.Auction;
import dev.hypha.bench.peers.nexmark.Model.Bid;
import dev.hypha.bench.peers.nexmark.Model.Figure;
import dev.hypha.bench.peers.nexmark.Model.Person;
import dev.hypha.bench.peers.nexmark.Model.Prices;
import dev.hypha.bench.peers.nexmark.Model.Recent;
import dev.hypha.bench.peers.nexmark.Model.Sale;
import dev.hypha.bench.peers.nexmark.Model.Suggestion;
import dev.hypha.stream.Aggregate;
import dev.hypha.stream.Either;
import dev.hypha.stream.EventStream;
import dev.hypha.stream.Inputs;
import dev.hypha.stream.Outputs;
import dev.hypha.stream.ProcessFunction;
import dev.hypha.stream.Result;
import dev.hypha.stream.StreamJob;
import dev.hypha.stream.StreamProgram;
import dev.hypha.stream.Window;
import dev.hypha.stream.Windows;
import dev.hypha.stream.connect.FileSink;
import dev.hypha.stream.connect.JsonLines;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/// The queries as streams with two workers.
final class HyphaQueries {
    private static final Windows<Window> SLIDING = Windows.sliding(Model.WINDOW, Model.SLIDE);

    private final Inputs in;
    private final Path folder;

    private HyphaQueries(Inputs in, Path folder) {
        this.in = in;
        this.folder = folder;
    }

    static void run(int query, Path input, Path output) throws InterruptedException {
        StreamProgram program = (in, out) -> write(new HyphaQueries(in, input).query(query), out, output);
        try (var job = StreamJob.of(program).workers(2).start()) {
            var _ = job.join();
        }
    }

    private static <T> void write(EventStream<T> results, Outputs out, Path output) {
        results.to(out.sink("out", FileSink.into(output)));
    }

    private <T> EventStream<T> read(String name, Class<T> type, ToLongFunction<T> time) {
        return in.events(name, type, JsonLines.<T>in(folder.resolve(name)).once())
                .neverLeftOut()
                .timedByMillis(time, Duration.ofSeconds(1));
    }

    private EventStream<Person> people() {
        return read("people", Person.class, Person::time);
    }

    private EventStream<Auction> auctions() {
        return read("auctions", Auction.class, Auction::time);
    }

    private EventStream<Bid> bids() {
        return read("bids", Bid.class, Bid::time);
    }

    private EventStream<?> query(int number) {
        return switch (number) {
            case 1 -> bids().map(Bid.class, Bid::inEuros);
            case 2 -> bids().filter(Bid::isSelected).map(Figure.class, bid -> new Figure(bid.auction(), bid.price()));
            case 3 ->
                people().filter(Person::isLocal)
                        .keyBy(Long.class, Person::id)
                        .join(auctions().filter(Auction::isSuggested).keyBy(Long.class, Auction::seller))
                        .inner("suggestions", Suggestion.class, Suggestion::of);
            case 4 ->
                sales().keyBy(Long.class, Sale::category)
                        .window(SLIDING)
                        .aggregate(
                                "prices",
                                Aggregate.of(
                                        Prices.class,
                                        new Prices(0, 0, 0),
                                        (sum, sale) -> sum.plus(new Prices(sale.category(), sale.price(), 1)),
                                        Prices::plus))
                        .map(Figure.class, result -> result.value().average());
            case 5 ->
                bids().keyBy(Long.class, Bid::auction)
                        .window(SLIDING)
                        .count("counts")
                        .map(Figure.class, count -> new Figure(count.key(), count.count()))
                        .keyBy(Long.class, _ -> 0L)
                        .window(Windows.tumbling(Model.SLIDE))
                        .aggregate(
                                "hottest", Aggregate.of(Figure.class, new Figure(0, 0), Figure::larger, Figure::larger))
                        .map(Figure.class, Result::value);
            case 6 ->
                sales().keyBy(Long.class, Sale::seller)
                        .process("recent", Recent.class, Figure.class, (sale, seller) -> {
                            Recent recent = seller.state().orElse(Recent.NONE).with(sale.price());
                            seller.update(recent);
                            seller.emit(new Figure(sale.seller(), recent.average()));
                        });
            case 7 ->
                bids().keyBy(Long.class, _ -> 0L)
                        .window(Windows.tumbling(Model.WINDOW))
                        .aggregate("highest", Aggregate.of(Bid.class, new Bid(0, 0, -1, 0), Bid::best, Bid::best))
                        .map(Bid.class, Result::value);
            case 8 ->
                people().keyBy(Long.class, Person::id)
                        .join(auctions().keyBy(Long.class, Auction::seller), Windows.tumbling(Model.WINDOW))
                        .inner("sellers", Suggestion.class, Suggestion::of);
            default -> sales();
        };
    }

    private EventStream<Sale> sales() {
        return auctions()
                .keyBy(Long.class, Auction::id)
                .beside(bids().keyBy(Long.class, Bid::auction))
                .process("bidding", Bidding.class, Sale.class, new Winners());
    }

    /// The best bid of an auction, or else the bids that came before it.
    record Bidding(Optional<Auction> auction, List<Bid> bids) {}

    private static final class Winners implements ProcessFunction<Long, Either<Auction, Bid>, Bidding, Sale> {
        @Override
        public void onEvent(Either<Auction, Bid> event, Context<Long, Bidding, Sale> context) {
            Bidding before = context.state().orElseGet(() -> new Bidding(Optional.empty(), List.of()));
            Optional<Auction> auction = event.left().or(before::auction);
            if (event.left().isPresent()) {
                context.setTimer(Instant.ofEpochMilli(event.left().get().expires()));
                context.update(new Bidding(
                        auction,
                        before.bids.stream().filter(event.left().get()::accepts).reduce(Bid::best).stream()
                                .toList()));
                return;
            }
            Bid bid = event.right().orElseThrow();
            if (auction.isEmpty()) {
                context.setTimer(Instant.ofEpochMilli(bid.droppedAt()));
                context.update(new Bidding(
                        auction,
                        Stream.concat(before.bids.stream(), Stream.of(bid)).toList()));
            } else if (auction.get().accepts(bid)
                    && (before.bids.isEmpty()
                            || bid.best(before.bids.getFirst()).equals(bid))) {
                context.update(new Bidding(auction, List.of(bid)));
            }
        }

        @Override
        public void onTimer(Context<Long, Bidding, Sale> context) {
            long now = context.time().toEpochMilli();
            context.state().ifPresent(state -> {
                List<Bid> later =
                        state.bids.stream().filter(bid -> bid.time() >= now).toList();
                if (state.auction.isEmpty() && !later.isEmpty()) {
                    context.update(new Bidding(state.auction, later));
                } else if (state.auction.isEmpty() || state.auction.get().expires() == now) {
                    state.auction.ifPresent(auction -> state.bids.forEach(bid -> context.emit(Sale.of(auction, bid))));
                    context.clear();
                }
            });
        }
    }
}
