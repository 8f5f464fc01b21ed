package dev.hypha.placement.internal;

import dev.hypha.Strategy;
import dev.hypha.placement.Picker;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// The number of unfinished calls in each domain of each [Strategy.Spread]. Reading and changing a count is one
/// atomic step, so that calls that are spawned at the same time take each other into account.
public final class SpreadCounts {
    private final Map<Strategy.Spread, Map<String, Integer>> counts = new HashMap<>();

    /// A call that counts for its domain, until the ticket is given back.
    public final class Ticket {
        private final Strategy.Spread spread;
        private final String domain;
        private final AtomicBoolean returned = new AtomicBoolean();

        private Ticket(Strategy.Spread spread, String domain) {
            this.spread = spread;
            this.domain = domain;
        }

        /// Stops counting the call, because it has left its node. Later calls of this method do nothing.
        public void giveBack() {
            if (returned.compareAndSet(false, true)) {
                leave(spread, domain);
            }
        }
    }

    /// Keeps the ticket of a call that is counted, and gives it back when the call leaves its node.
    public interface Holder {
        /// Keeps the ticket. Called before the node is returned.
        ///
        /// @param ticket the ticket of the current attempt
        void hold(Ticket ticket);
    }

    /// Chooses a node for a call, and counts the call.
    ///
    /// @param all the nodes that can take the call. Only these form domains: one without such a node would stay
    ///     empty, and keep all others from getting calls
    /// @param from the nodes among them to choose from
    /// @param holder receives the ticket; null if the call is not sent, and so does not count
    /// @return the node, or null if all suitable domains already have too many calls
    <C extends Candidate> @Nullable C pick(
            Eligible<C> all, Eligible<C> from, Strategy.Spread spread, @Nullable Holder holder) {
        @Nullable Ticket ticket = null;
        C chosen;
        synchronized (this) {
            int best = best(all, from, spread);
            if (best < 0) {
                return null;
            }
            chosen = from.candidate(best);
            if (holder != null) {
                ticket = count(spread, chosen.info().labels().getOrDefault(spread.topologyKey(), ""));
            }
        }
        if (holder != null && ticket != null) {
            holder.hold(ticket);
        }
        return chosen;
    }

    private Ticket count(Strategy.Spread spread, String domain) {
        counts.computeIfAbsent(spread, _ -> new HashMap<>()).merge(domain, 1, Integer::sum);
        return new Ticket(spread, domain);
    }

    private int best(Eligible<?> all, Eligible<?> from, Strategy.Spread spread) {
        Map<String, Integer> perDomain = counts.getOrDefault(spread, Map.of());
        int fewest = fewest(all, spread, perDomain);
        int best = -1;
        for (int i = 0; i < from.size(); i++) {
            @Nullable String domain = from.node(i).labels().get(spread.topologyKey());
            if (domain == null || perDomain.getOrDefault(domain, 0) + 1 - fewest > spread.maxSkew()) {
                continue;
            }
            if (best < 0 || isBetter(from, i, best, perDomain, spread.topologyKey())) {
                best = i;
            }
        }
        return best;
    }

    /// Returns the smallest number of calls in a domain.
    private static int fewest(Eligible<?> all, Strategy.Spread spread, Map<String, Integer> perDomain) {
        int fewest = Integer.MAX_VALUE;
        for (int i = 0; i < all.size(); i++) {
            @Nullable String domain = all.node(i).labels().get(spread.topologyKey());
            if (domain != null) {
                fewest = Math.min(fewest, perDomain.getOrDefault(domain, 0));
            }
        }
        return fewest;
    }

    /// Compares two nodes by score, then by the number of calls in their domains, then by load. If they are
    /// equal, the earlier one stays.
    private static boolean isBetter(
            Eligible<?> from, int left, int right, Map<String, Integer> perDomain, String topologyKey) {
        if (from.score(left) != from.score(right)) {
            return from.score(left) > from.score(right);
        }
        int leftCount = perDomain.getOrDefault(from.node(left).labels().getOrDefault(topologyKey, ""), 0);
        int rightCount = perDomain.getOrDefault(from.node(right).labels().getOrDefault(topologyKey, ""), 0);
        return leftCount != rightCount ? leftCount < rightCount : Picker.isLessLoaded(from, left, right);
    }

    private synchronized void leave(Strategy.Spread spread, String domain) {
        @Nullable Map<String, Integer> perDomain = counts.get(spread);
        if (perDomain != null) {
            perDomain.computeIfPresent(domain, (_, count) -> count == 1 ? null : count - 1);
            if (perDomain.isEmpty()) {
                counts.remove(spread);
            }
        }
    }
}
