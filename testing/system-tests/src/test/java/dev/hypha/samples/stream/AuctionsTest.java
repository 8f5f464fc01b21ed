package dev.hypha.samples.stream;

import static java.util.Comparator.comparing;
import static java.util.Comparator.comparingLong;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.samples.stream.Auctions.Auction;
import dev.hypha.samples.stream.Auctions.Bid;
import dev.hypha.samples.stream.Auctions.Offer;
import dev.hypha.samples.stream.Auctions.Person;
import dev.hypha.samples.stream.Auctions.Suggestion;
import dev.hypha.stream.Count;
import dev.hypha.stream.Result;
import dev.hypha.stream.StreamSimulation;
import dev.hypha.stream.Window;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The queries give the answers of plain loops, through losses.
class AuctionsTest {
    private static final int SECONDS = 60;

    private final List<Person> people =
            LongStream.range(0, SECONDS).mapToObj(Auctions::person).toList();
    private final List<Auction> auctions =
            LongStream.range(0, SECONDS).mapToObj(Auctions::auction).toList();
    private final List<Bid> bids =
            LongStream.range(0, 10 * SECONDS).mapToObj(Auctions::bid).toList();

    @Test
    void allFourQueriesAreRight() {
        try (var job = StreamSimulation.of(new Auctions(), 1)) {
            for (int second = 0; second < SECONDS; second++) {
                job.send("people", people.get(second));
                job.send("auctions", auctions.get(second));
                bids.subList(10 * second, 10 * second + 10).forEach(bid -> job.send("bids", bid));
                if (second % 15 == 7) {
                    job.loseWorker();
                }
            }
            job.finish();

            assertSame(suggestions(), job.received("suggestions"));
            assertSame(hot(), flattened(job.received("hot")));
            assertSame(highest(), flattened(job.received("highest")));
            assertSame(winners(), job.received("winners"));
        }
    }

    private static void assertSame(Stream<?> expected, List<?> actual) {
        assertTrue(actual.size() > 5, actual::toString);
        assertEquals(
                expected.map(Object::toString).sorted().toList(),
                actual.stream().map(Object::toString).sorted().toList());
    }

    private static List<?> flattened(List<Object> results) {
        return results.stream()
                .flatMap(result -> ((List<?>) ((Result<?, ?, ?>) result).value()).stream())
                .toList();
    }

    private Stream<Suggestion> suggestions() {
        return auctions.stream()
                .filter(auction -> auction.category() == 10)
                .flatMap(auction -> people.stream()
                        .filter(person -> person.id() == auction.seller()
                                && person.state().matches("OR|ID|CA"))
                        .map(person -> new Suggestion(person.name(), person.city(), person.state(), auction.id())));
    }

    private Stream<Window> windows(int first, int step) {
        Instant start = bids.getFirst().at();
        return IntStream.iterate(first, second -> second < SECONDS, second -> second + step)
                .mapToObj(second -> new Window(start.plusSeconds(second), start.plusSeconds(second + 10)));
    }

    private List<Bid> bidsIn(Instant start, Instant end) {
        return bids.stream()
                .filter(bid -> !bid.at().isBefore(start) && bid.at().isBefore(end))
                .toList();
    }

    private Stream<Count<Long, Window>> hot() {
        return windows(-5, 5).flatMap(window -> {
            Map<Long, Long> counts = bidsIn(window.start(), window.end()).stream()
                    .collect(Collectors.groupingBy(Bid::auction, Collectors.counting()));
            return counts.entrySet().stream()
                    .filter(each -> each.getValue().equals(Collections.max(counts.values())))
                    .map(each -> new Count<>(each.getKey(), window, each.getValue()));
        });
    }

    private Stream<Bid> highest() {
        return windows(0, 10)
                .map(window -> bidsIn(window.start(), window.end()))
                .flatMap(all ->
                        all.stream().filter(bid -> all.stream().noneMatch(other -> other.price() > bid.price())));
    }

    private Stream<Offer> winners() {
        return auctions.stream()
                .flatMap(auction -> bidsIn(auction.at(), auction.expires()).stream()
                        .filter(bid -> bid.auction() == auction.id() && bid.price() >= auction.reserve())
                        .max(comparingLong(Bid::price)
                                .thenComparing(comparing(Bid::at).reversed()))
                        .map(bid -> new Offer(auction, bid))
                        .stream());
    }
}
