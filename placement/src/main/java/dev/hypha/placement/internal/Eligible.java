package dev.hypha.placement.internal;

import dev.hypha.NodeInfo;
import dev.hypha.spi.PlacementStrategy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The nodes that may run the calls of a placement, ordered by score, the best first, and then by name.
///
/// @param <C> the type that represents nodes
public final class Eligible<C extends Candidate> implements PlacementStrategy.Candidates {
    /// A node and its score from 0 to 500.
    record Scored<C extends Candidate>(C candidate, int score) {}

    private static final Eligible<Candidate> NONE = new Eligible<>(List.of(), new AtomicLong());

    private final List<Scored<C>> nodes;
    private final AtomicLong turns;
    /// Whether each of them can run all functions of this node, which is true in most clusters.
    private final boolean complete;

    private @Nullable Map<Long, Eligible<C>> byFunction;
    private @Nullable Eligible<C> best;
    private @Nullable Able<C> last;

    /// The nodes that can run the function of the last request. Programs often request the same function again.
    private record Able<C extends Candidate>(long function, Eligible<C> nodes) {}

    /// @param sorted the nodes, ordered by score and then by name
    private Eligible(List<Scored<C>> sorted, AtomicLong turns) {
        this.nodes = List.copyOf(sorted);
        this.turns = turns;
        this.complete = sorted.stream().allMatch(each -> each.candidate.canRunAll());
    }

    /// Sorts nodes.
    ///
    /// @param scored the nodes, in any order
    /// @param turns the number of turns so far, for calls that use one node after the other
    static <C extends Candidate> Eligible<C> of(List<Scored<C>> scored, AtomicLong turns) {
        return new Eligible<>(
                scored.stream()
                        .sorted(Comparator.comparingInt((Scored<C> each) -> -each.score)
                                .thenComparing(each -> each.candidate.info().id()))
                        .toList(),
                turns);
    }

    @Override
    public int size() {
        return nodes.size();
    }

    @Override
    public NodeInfo node(int index) {
        return candidate(index).info();
    }

    @Override
    public long load(int index) {
        return candidate(index).load();
    }

    @Override
    public int processors(int index) {
        return candidate(index).processors();
    }

    /// Returns a node.
    ///
    /// @param index from 0
    /// @return the node, as the caller represents it
    public C candidate(int index) {
        return nodes.get(index).candidate;
    }

    /// Returns the score of a node.
    ///
    /// @param index from 0
    /// @return from 0 to 500
    public int score(int index) {
        return nodes.get(index).score;
    }

    /// Returns the nodes with the best score. The result is cached; threads that compute it at the same time get
    /// equal ones.
    Eligible<C> best() {
        @Nullable Eligible<C> known = best;
        if (known == null) {
            int count = 0;
            while (count < size() && score(count) == score(0)) {
                count++;
            }
            known = count == size() ? this : new Eligible<>(nodes.subList(0, count), turns);
            best = known;
        }
        return known;
    }

    boolean isComplete() {
        return complete;
    }

    /// Returns the nodes that can run a function, according to their reports and refusals.
    Eligible<C> able(long function) {
        @Nullable Able<C> known = last;
        if (known != null && known.function == function) {
            return known.nodes;
        }
        Eligible<C> found = byFunction().computeIfAbsent(function, _ -> only(each -> each.canRun(function)));
        last = new Able<>(function, found);
        return found;
    }

    /// Returns the nodes that offer a version of a unit. It needs no cache, as all or none of them mostly do.
    Eligible<C> offering(String version) {
        return only(each -> each.offers(version));
    }

    private synchronized Map<Long, Eligible<C>> byFunction() {
        @Nullable Map<Long, Eligible<C>> known = byFunction;
        if (known == null) {
            known = new ConcurrentHashMap<>();
            byFunction = known;
        }
        return known;
    }

    /// Returns the nodes that have not refused the call.
    Eligible<C> without(Set<Object> tried) {
        return tried.isEmpty() ? this : only(each -> !tried.contains(each.info().id()));
    }

    /// Returns the nodes where a call that requires these resources does not have to wait, according to the
    /// last reports.
    Eligible<C> withRoom(Map<String, Long> resources) {
        return only(each -> !each.isFull(resources));
    }

    /// Selects nodes. While nodes are full, this runs for each call: therefore it uses no streams, and allocates
    /// no memory if all nodes or none of them are selected.
    @SuppressWarnings("unchecked") // NONE holds no node of any type
    private Eligible<C> only(Predicate<Candidate> some) {
        int count = 0;
        for (int i = 0; i < size(); i++) {
            count += some.test(candidate(i)) ? 1 : 0;
        }
        if (count == size()) {
            return this;
        }
        if (count == 0) {
            return (Eligible<C>) NONE;
        }
        List<Scored<C>> found = new ArrayList<>(count);
        for (Scored<C> each : nodes) {
            if (some.test(each.candidate)) {
                found.add(each);
            }
        }
        return new Eligible<>(found, turns);
    }

    /// Returns the index of the node that is next.
    ///
    /// @param taken whether this turn counts
    int turn(boolean taken) {
        return (int) Long.remainderUnsigned(taken ? turns.getAndIncrement() : turns.get(), nodes.size());
    }
}
