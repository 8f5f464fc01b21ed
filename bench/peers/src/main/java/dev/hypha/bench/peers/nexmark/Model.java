package dev.hypha.bench.peers.nexmark;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// The events of NEXMark, the results of its queries, and the rules that both engines share. Times are milliseconds.
public final class Model {
    static final Duration WINDOW = Duration.ofSeconds(10);
    static final Duration SLIDE = Duration.ofSeconds(5);

    private static final Set<String> STATES = Set.of("OR", "ID", "CA");
    private static final int RECENT_MAX = 10;

    private Model() {}

    /// Someone who has registered.
    public record Person(long id, String name, String city, String state, long time) {
        boolean isLocal() {
            return STATES.contains(state);
        }
    }

    /// Something that is offered until it expires.
    public record Auction(long id, long seller, long category, long reserve, long time, long expires) {
        boolean isSuggested() {
            return category == 10;
        }

        boolean accepts(Bid bid) {
            return bid.time >= time && bid.time <= expires && bid.price >= reserve;
        }
    }

    /// An offer to buy.
    public record Bid(long auction, long bidder, long price, long time) {
        Bid inEuros() {
            return new Bid(auction, bidder, price * 89 / 100, time);
        }

        boolean isSelected() {
            return auction % 123 == 0;
        }

        /// The higher one; of equal ones, always the same.
        Bid best(Bid other) {
            int order = price != other.price
                    ? Long.compare(price, other.price)
                    : time != other.time
                            ? Long.compare(other.time, time)
                            : bidder != other.bidder
                                    ? Long.compare(other.bidder, bidder)
                                    : Long.compare(other.auction, auction);
            return order >= 0 ? this : other;
        }

        /// When a bid can be dropped whose auction is unknown: it has expired, or begins later.
        long droppedAt() {
            return time / 1000 * 1000 + 1000;
        }
    }

    /// An auction with its winning bid.
    public record Sale(long auction, long seller, long category, long bidder, long price) {
        static Sale of(Auction auction, Bid bid) {
            return new Sale(auction.id, auction.seller, auction.category, bid.bidder, bid.price);
        }
    }

    /// An auction of someone nearby.
    public record Suggestion(String name, String city, String state, long auction) {
        static Suggestion of(Person seller, Auction auction) {
            return new Suggestion(seller.name, seller.city, seller.state, auction.id);
        }
    }

    /// A number that belongs to an auction, a seller or a category.
    public record Figure(long id, long value) {
        Figure larger(Figure other) {
            return value > other.value || (value == other.value && id < other.id) ? this : other;
        }
    }

    /// The sum of some prices of a category.
    public record Prices(long category, long sum, long count) {
        Prices plus(Prices other) {
            return new Prices(Math.max(category, other.category), sum + other.sum, count + other.count);
        }

        Figure average() {
            return new Figure(category, sum / count);
        }
    }

    /// The last prices of a seller.
    public record Recent(List<Long> prices) {
        static final Recent NONE = new Recent(List.of());

        Recent with(long price) {
            List<Long> all = new ArrayList<>(prices.subList(prices.size() == RECENT_MAX ? 1 : 0, prices.size()));
            all.add(price);
            return new Recent(all);
        }

        long average() {
            return prices.stream().mapToLong(Long::longValue).sum() / prices.size();
        }
    }
}
