package dev.hypha.placement.internal;

import dev.hypha.Call;
import dev.hypha.NodeInfo;
import dev.hypha.Placement;
import dev.hypha.Strategy;
import dev.hypha.placement.Picker;
import dev.hypha.spi.PlacementStrategy;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.spi.internal.Services;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Chooses one of the nodes that may run a call, by the strategy of the call's placement.
public final class Chooser {
    private static final Logger LOG = NodeLog.of(Chooser.class);

    private final SpreadCounts spreads = new SpreadCounts();

    /// The strategies on the class path. They are loaded when the first call needs one.
    private static final class Customs {
        static final Map<String, PlacementStrategy> BY_NAME = load();

        private static Map<String, PlacementStrategy> load() {
            Map<String, PlacementStrategy> found = new TreeMap<>();
            for (PlacementStrategy each : Services.load(PlacementStrategy.class)) {
                found.put(each.name(), each);
            }
            return found;
        }
    }

    /// Chooses a node for a call.
    ///
    /// @param view the known nodes
    /// @param call the call
    /// @param sequence its number, which decides between equal nodes
    /// @param tried the names of the nodes that have refused the call
    /// @param holder keeps the ticket of a call that is spread; null if the call is not sent, and so does
    ///     not count
    /// @param <C> the type that represents nodes
    /// @return null if no node can be chosen
    public <C extends Candidate> @Nullable C choose(
            NodesView<C> view, Call<?> call, long sequence, Set<Object> tried, SpreadCounts.@Nullable Holder holder) {
        Placement placement = call.options().placement();
        Optional<String> key = call.options().idempotencyKey();
        Eligible<C> untried = (key.isPresent() ? view.remembering(call) : view.eligible(call)).without(tried);
        if (untried.size() == 0) {
            return null;
        }
        if (key.isPresent()) {
            // this ignores the strategy, because the node must be the one that remembers the key
            Eligible<C> best = untried.best();
            return best.candidate(Picker.byKey(best, key.get()));
        }
        Map<String, Long> resources = placement.rules().resources();
        if (placement.strategy() instanceof Strategy.Spread spread) {
            @Nullable C free = spreads.pick(untried, untried.withRoom(resources), spread, holder);
            return free != null ? free : spreads.pick(untried, untried, spread, holder);
        }
        boolean sent = holder != null;
        @Nullable C first = pick(untried.best(), placement.strategy(), sequence, sent);
        if (first == null || untried.size() == 1 || isWorthWaiting(placement.strategy()) || !first.isFull(resources)) {
            return first;
        }
        Eligible<C> free = untried.withRoom(resources);
        @Nullable C second = free.size() == 0 ? null : pick(free.best(), placement.strategy(), sequence, sent);
        return second != null && isAsNear(placement.strategy(), first.info(), second.info()) ? second : first;
    }

    /// Whether calls wait for their node although another one has room.
    ///
    /// @param strategy the strategy of their placement
    /// @return true if they wait
    public static boolean isWorthWaiting(Strategy strategy) {
        return strategy instanceof Strategy.Affinity;
    }

    /// Whether a call may move from one node to another. It may not if it should be near the first one.
    ///
    /// @param strategy the strategy of its placement
    /// @param first the node that it would leave
    /// @param second the other node
    /// @return true if it may
    public static boolean isAsNear(Strategy strategy, NodeInfo first, NodeInfo second) {
        return !(strategy instanceof Strategy.Near(String place))
                || !Picker.isAt(first, place)
                || Picker.isAt(second, place);
    }

    private static <C extends Candidate> @Nullable C pick(
            Eligible<C> best, Strategy strategy, long sequence, boolean sent) {
        int index = indexOf(best, strategy, sequence, sent);
        return index < 0 || index >= best.size() ? null : best.candidate(index);
    }

    private static int indexOf(Eligible<?> best, Strategy strategy, long sequence, boolean sent) {
        return switch (strategy) {
            case Strategy.LeastLoaded _ -> Picker.leastLoaded(best, sequence);
            case Strategy.RoundRobin _ -> best.turn(sent);
            case Strategy.Affinity(String key) -> Picker.byKey(best, key);
            case Strategy.Near(String place) -> Picker.near(best, place, sequence);
            case Strategy.Spread _ -> throw new IllegalStateException("spreads are counted");
            case Strategy.Custom(String name, String argument) -> {
                @Nullable PlacementStrategy custom = Customs.BY_NAME.get(name);
                yield custom == null ? -1 : choose(custom, best, argument, sequence);
            }
        };
    }

    /// Catches the exceptions of a strategy, because otherwise the placement of the call would never end.
    private static int choose(PlacementStrategy custom, Eligible<?> best, String argument, long sequence) {
        try {
            return custom.choose(best, argument, sequence);
        } catch (RuntimeException | Error e) {
            LOG.warn("the placement strategy '{}' has failed, so it chose no node", custom.name(), e);
            return -1;
        }
    }

    /// Explains why a node was not chosen that may run the call, if no other node was chosen either.
    ///
    /// @param strategy the strategy of the call's placement
    /// @return the rest of a sentence about the node
    public static String notTaken(Strategy strategy) {
        return switch (strategy) {
            case Strategy.Custom custom ->
                Customs.BY_NAME.containsKey(custom.name())
                        ? "may run it, but the strategy '" + custom.name() + "' chose no node"
                        : "may run it, but no strategy '" + custom.name() + "' is on the class path; there are "
                                + Customs.BY_NAME.keySet();
            case Strategy.Spread spread ->
                "may run it, but its " + spread.topologyKey() + " would have more than " + spread.maxSkew()
                        + " calls more than another, or it has no label " + spread.topologyKey();
            default -> "may run it, but was not chosen";
        };
    }
}
