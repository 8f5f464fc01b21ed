package dev.hypha.samples.stream;

import static java.util.Comparator.comparingLong;

import dev.hypha.stream.Count;
import dev.hypha.stream.Inputs;
import dev.hypha.stream.Outputs;
import dev.hypha.stream.ProcessFunction;
import dev.hypha.stream.Result;
import dev.hypha.stream.StreamJob;
import dev.hypha.stream.StreamProgram;
import dev.hypha.stream.Window;
import dev.hypha.stream.Windows;
import dev.hypha.stream.connect.Generator;
import dev.hypha.stream.spi.Sink;
import io.opentelemetry.context.Context;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;

/// Four queries of the NEXMark benchmark, over the people, auctions and bids of a marketplace.
///
/// Look at the joins: one without a window, and one within a span of time. And look at `largest`, which keeps ties.
public final class Auctions implements StreamProgram {
    private static final Duration DISORDER = Duration.ofSeconds(2);
    private static final Duration LENGTH_MAX = Duration.ofMinutes(1);
    private static final Set<String> STATES = Set.of("OR", "ID", "CA");
    private static final Instant START = Instant.parse("2026-01-01T09:00:00Z");

    record Person(long id, String name, String city, String state, Instant at) {}

    record Auction(long id, long seller, int category, long reserve, Instant at, Instant expires) {}

    record Bid(long auction, long bidder, long price, Instant at) {}

    /// Q3: an auction of category 10 whose seller lives in one of three states.
    record Suggestion(String name, String city, String state, long auction) {}

    /// A bid that came while its auction was open, and met the reserve. Q9 keeps the best one of each auction.
    record Offer(Auction auction, Bid bid) {}

    Auctions() {}

    @Override
    public void define(Inputs in, Outputs out) {
        var people = in.events("people", Person.class).timedBy(Person::at, DISORDER);
        var auctions = in.events("auctions", Auction.class).timedBy(Auction::at, DISORDER);
        var bids = in.events("bids", Bid.class).timedBy(Bid::at, DISORDER);

        // Q3
        people.filter(person -> STATES.contains(person.state))
                .keyBy(Long.class, Person::id)
                .join(auctions.filter(auction -> auction.category == 10).keyBy(Long.class, Auction::seller))
                .inner(
                        "sellers",
                        Suggestion.class,
                        (person, auction) -> new Suggestion(person.name, person.city, person.state, auction.id))
                .to(out.sink("suggestions"));

        // Q5: the auctions with the most bids in the last 10 s, every 5 s
        bids.keyBy(Long.class, Bid::auction)
                .window(Windows.sliding(Duration.ofSeconds(10), Duration.ofSeconds(5)))
                .count("bids-by-auction")
                .keyBy(Window.class, Count::window)
                .window(Windows.tumbling(Duration.ofSeconds(5)))
                .largest("most-bids", comparingLong(Count::count))
                .to(out.sink("hot"));

        // Q7: the highest bids of each 10 s
        bids.keyBy(String.class, _ -> "all")
                .window(Windows.tumbling(Duration.ofSeconds(10)))
                .largest("highest-bids", comparingLong(Bid::price))
                .to(out.sink("highest"));

        // Q9
        auctions.keyBy(Long.class, Auction::id)
                .join(bids.keyBy(Long.class, Bid::auction))
                .within(Duration.ZERO, LENGTH_MAX)
                .inner("offers", Offer.class, Offer::new)
                .filter(offer ->
                        offer.bid.at.isBefore(offer.auction.expires) && offer.bid.price >= offer.auction.reserve)
                .keyBy(Long.class, offer -> offer.auction.id)
                .inTimeOrder()
                .process("best-offers", Offer.class, Offer.class, new Winners())
                .to(out.sink("winners"));
    }

    /// Keeps the highest offer, or the earliest of several, until the auction expires.
    private static final class Winners implements ProcessFunction<Long, Offer, Offer, Offer> {
        @Override
        public void onEvent(Offer offer, Context<Long, Offer, Offer> auction) {
            if (auction.state()
                    .filter(best -> best.bid.price >= offer.bid.price)
                    .isEmpty()) {
                auction.update(offer);
                auction.setTimer(offer.auction.expires);
            }
        }

        @Override
        public void onTimer(Context<Long, Offer, Offer> auction) {
            auction.emit(auction.state().orElseThrow());
            auction.clear();
        }
    }

    /// One person registers each second.
    static Person person(long id) {
        String state = List.of("OR", "WA", "CA", "AZ", "ID").get((int) (id % 5));
        return new Person(id, "person " + id, "city " + id % 7, state, START.plusSeconds(id));
    }

    /// One auction opens each second.
    static Auction auction(long id) {
        SplittableRandom random = new SplittableRandom(id);
        Instant at = START.plusSeconds(id);
        return new Auction(
                id,
                random.nextLong(id + 3),
                10 + random.nextInt(3),
                random.nextInt(80),
                at,
                at.plusSeconds(2 + random.nextInt(15)));
    }

    /// Ten bids come each second, for recent auctions.
    static Bid bid(long number) {
        SplittableRandom random = new SplittableRandom(-number);
        return new Bid(
                Math.max(0, number / 10 + 1 - random.nextInt(12)),
                random.nextInt(100),
                random.nextInt(100),
                START.plusMillis(100 * number));
    }

    /// Prints the answers for half a minute of events.
    public static void main(String[] arguments) throws InterruptedException {
        StreamJob.of(new Auctions())
                .source("people", Generator.of(Auctions::person).limit(30))
                .source("auctions", Generator.of(Auctions::auction).limit(30))
                .source("bids", Generator.of(Auctions::bid).limit(300))
                .sink(
                        "suggestions",
                        print("Q3", (Suggestion it) -> it.name + " of " + it.state + " sells in auction " + it.auction))
                .sink(
                        "hot",
                        print(
                                "Q5",
                                (Result<Window, Window, List<Count<Long, Window>>> it) -> "until "
                                        + it.key().end() + ", "
                                        + it.value().getFirst().count() + " bids for "
                                        + it.value().stream().map(Count::key).toList()))
                .sink(
                        "highest",
                        print(
                                "Q7",
                                (Result<String, Window, List<Bid>> it) -> "until "
                                        + it.window().end() + ", " + it.value().size() + " bids of "
                                        + it.value().getFirst().price))
                .sink(
                        "winners",
                        print(
                                "Q9",
                                (Offer it) -> "auction " + it.auction.id + " goes to bidder " + it.bid.bidder + " for "
                                        + it.bid.price))
                .start()
                .join();
    }

    private static <T> Sink<T> print(String query, Function<T, String> text) {
        return _ -> results -> results.forEach(result -> System.out.println(query + ": " + text.apply(result)));
    }
}
