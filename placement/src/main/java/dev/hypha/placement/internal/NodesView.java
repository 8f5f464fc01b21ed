package dev.hypha.placement.internal;

import dev.hypha.Call;
import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.Placement.Rules;
import dev.hypha.placement.Ranking;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// The known nodes at one moment, and a cache of those that match each requested placement.
///
/// @param <C> the type that represents nodes
public final class NodesView<C extends Candidate> {
    private static final int CACHE_MAX = 1024;

    private final long number;
    private final List<C> candidates;
    private final Turns turns;
    private final LongPredicate own;
    private final Map<Rules, Eligible<C>> eligible = new ConcurrentHashMap<>();
    private @Nullable Eligible<C> anywhere;
    private @Nullable Last<C> last;

    /// The rules of the last request. Programs often request the same object again, and comparing rules by their
    /// content takes longer than choosing a node.
    private record Last<C extends Candidate>(Rules rules, Eligible<C> eligible) {}

    private NodesView(long number, List<C> candidates, Turns turns, LongPredicate own) {
        this.number = number;
        this.candidates = candidates;
        this.turns = turns;
        this.own = own;
    }

    /// Returns the view that is used before any node is known.
    ///
    /// @param own returns whether the placing node has the function with an id
    /// @param <C> the type that represents nodes
    /// @return the first view
    public static <C extends Candidate> NodesView<C> none(LongPredicate own) {
        return new NodesView<>(0, List.of(), new Turns(), own);
    }

    /// Returns the view that follows this one.
    ///
    /// @param now all nodes, in the order of their names
    /// @return the next view
    public NodesView<C> next(List<C> now) {
        return new NodesView<>(number + 1, List.copyOf(now), turns, own);
    }

    /// Returns the number of this view.
    ///
    /// @return one more than the view before
    public long number() {
        return number;
    }

    /// Returns all nodes.
    ///
    /// @return in the order of their names
    public List<C> candidates() {
        return candidates;
    }

    /// Returns the nodes that a placement admits.
    ///
    /// @param rules the rules of the placement
    /// @return the nodes, the best first
    @SuppressWarnings("ReferenceEquality") // shortcuts for the default rules, and for those of the last request
    public Eligible<C> eligible(Rules rules) {
        if (rules == Rules.NONE) {
            @Nullable Eligible<C> all = anywhere;
            if (all == null) {
                all = select(rules);
                anywhere = all;
            }
            return all;
        }
        @Nullable Last<C> known = last;
        if (known != null && known.rules == rules) {
            return known.eligible;
        }
        if (eligible.size() > CACHE_MAX) {
            eligible.clear();
        }
        Eligible<C> found = eligible.computeIfAbsent(rules, this::select);
        last = new Last<>(rules, found);
        return found;
    }

    /// Returns the nodes that a placement admits, and that can run a function according to their reports
    /// and refusals.
    ///
    /// @param rules the rules of the placement
    /// @param function the id of the function
    /// @return the nodes, the best first
    public Eligible<C> eligible(Rules rules, long function) {
        Eligible<C> admitted = eligible(rules);
        if (admitted.isComplete() && own.test(function)) {
            return admitted;
        }
        Eligible<C> able = admitted.able(function);
        return able.size() == 0 && candidates.stream().anyMatch(Candidate::isLastResort)
                ? select(usable(), rules).able(function) // suspects were left out for others, which lack it
                : able;
    }

    /// Returns the nodes that may run a call: those that its placement admits, and that have its function or unit.
    ///
    /// @param call a call whose unit, if it has one, has a version
    /// @return the nodes, the best first
    public Eligible<C> eligible(Call<?> call) {
        Rules rules = call.placement().rules();
        if (call.unit().isEmpty()) {
            return eligible(rules, call.function().id());
        }
        Eligible<C> able = eligible(rules).offering(call.unit().get());
        return able.size() == 0 ? select(usable(), rules).offering(call.unit().get()) : able;
    }

    private List<C> usable() {
        return candidates.stream().filter(Candidate::isUsable).toList();
    }

    /// Returns the same nodes, and also those that are suspected to be dead. These may be alive, and remember the
    /// calls of a key.
    Eligible<C> remembering(Call<?> call) {
        if (candidates.stream().noneMatch(Candidate::isLastResort)) {
            return eligible(call);
        }
        Eligible<C> admitted = select(usable(), call.placement().rules());
        return call.unit()
                .map(admitted::offering)
                .orElseGet(() -> admitted.able(call.function().id()));
    }

    /// Selects nodes that are suspected to be dead, or stuck, only if there are no others.
    private Eligible<C> select(Rules rules) {
        List<C> usable = usable();
        List<C> trusted = usable.stream().filter(each -> !each.isLastResort()).toList();
        Eligible<C> best = select(trusted, rules);
        return best.size() > 0 || trusted.size() == usable.size() ? best : select(usable, rules);
    }

    private Eligible<C> select(List<C> usable, Rules rules) {
        int[] scores = Ranking.scores(usable.stream().map(Candidate::info).toList(), rules);
        List<Eligible.Scored<C>> admitted = new ArrayList<>();
        for (int i = 0; i < scores.length; i++) {
            if (scores[i] != Ranking.REFUSED) {
                admitted.add(new Eligible.Scored<>(usable.get(i), scores[i]));
            }
        }
        return Eligible.of(admitted, turns.of(rules));
    }

    /// Whether a call should wait for a node that is not connected now, but may run it later. If other nodes are
    /// admitted but lack the function, this can be a node that is restarted with the function.
    ///
    /// @param rules the rules of the placement
    /// @param function the id of the function
    /// @return true if the call should wait
    public boolean mayComeLater(Rules rules, long function) {
        boolean others = eligible(rules).size() > 0;
        return candidates.stream()
                .anyMatch(
                        each -> each.info().state() == NodeInfo.State.CONNECTING && (!others || each.canRun(function)));
    }

    /// Whether another node has room for calls that require these resources, according to the last reports.
    ///
    /// @param resources the required amounts by name
    /// @param but the node that does not count
    /// @return true if one has room
    public boolean hasRoom(Map<String, Long> resources, NodeId but) {
        for (C each : candidates) {
            if (each.isUsable()
                    && each.info().runsCalls()
                    && !each.info().id().equals(but)
                    && !each.isFull(resources)) {
                return true;
            }
        }
        return false;
    }

    /// Finds a node by its name.
    ///
    /// @param id the node's name
    /// @return null if it is not known
    public @Nullable C find(NodeId id) {
        for (C candidate : candidates) {
            if (candidate.info().id().equals(id)) {
                return candidate;
            }
        }
        return null;
    }
}
