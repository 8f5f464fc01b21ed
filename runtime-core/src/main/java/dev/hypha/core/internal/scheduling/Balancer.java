package dev.hypha.core.internal.scheduling;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/// Moves the calls of one caller that wait for a processor to nodes where none waits. Not thread-safe.
///
/// A node is busy from the moment that it queues a call until it reports an idle processor. A node that is known to be
/// idle gets its share of the longest backlog, at most half, so a call seldom moves twice. Any other node that is not
/// busy gets one call, and then twice as many each time: its calls may all be asleep, or its report may be on the way.
///
/// @param <N> the type that represents nodes
/// @param <C> the type that represents calls
public final class Balancer<N, C> {
    /// Long enough for moved calls to arrive, and to count as the node's load.
    private static final long ARRIVAL_NANOS = MILLISECONDS.toNanos(15);

    /// Long enough for a node to find that a new function computes, and to report that its calls wait.
    private static final long REPORT_NANOS = MILLISECONDS.toNanos(150);

    private static final int MOVES_PER_PROCESSOR_MAX = 256;

    /// What the caller knows about nodes.
    public interface Nodes<N, C> {
        /// The nodes that report when calls wait for a processor.
        Collection<N> all();

        int processors(N node);

        /// The caller's unfinished calls there.
        long load(N node);

        /// Whether a call, and so each of its kind, may go from one node to another.
        boolean mayMove(C call, N from, N to);
    }

    /// A call to take back, and to send to another node.
    public record Move<N, C>(C call, N from, N to) {}

    private static final class NodeState {
        boolean busy;
        boolean reportedIdle;
        boolean hasReceived;
        long received;
        int step = 1;
    }

    private record Key<N>(N node, Object kind, int priority) {}

    private final class Backlog {
        final Key<N> key;
        final SequencedSet<C> calls = new LinkedHashSet<>();

        Backlog(Key<N> key) {
            this.key = key;
        }
    }

    private final Map<N, NodeState> states = new HashMap<>();
    private final Map<Key<N>, Backlog> backlogs = new LinkedHashMap<>();
    private final Map<C, Backlog> waiting = new HashMap<>();

    private NodeState state(N node) {
        return states.computeIfAbsent(node, _ -> new NodeState());
    }

    /// Records that a call waits at a node.
    public void busy(N node) {
        NodeState state = state(node);
        state.busy = true;
        state.reportedIdle = false;
        state.step = 1;
    }

    /// Records that a node has reported an idle processor.
    public void idle(N node) {
        NodeState state = state(node);
        state.busy = false;
        state.reportedIdle = true;
    }

    public boolean isBusy(N node) {
        @Nullable NodeState state = states.get(node);
        return state != null && state.busy;
    }

    /// Forgets a node that is gone. Its calls are removed one by one.
    public void forget(N node) {
        states.remove(node);
    }

    /// Adds a waiting call that may move.
    ///
    /// @param kind is equal for calls that may go to the same nodes
    public void add(C call, N node, Object kind, int priority) {
        remove(call);
        Backlog backlog = backlogs.computeIfAbsent(new Key<>(node, kind, priority), Backlog::new);
        waiting.put(call, backlog);
        backlog.calls.add(call);
    }

    /// Removes a call that starts, or has ended.
    public void remove(C call) {
        @Nullable Backlog backlog = waiting.remove(call);
        if (backlog != null && backlog.calls.remove(call) && backlog.calls.isEmpty()) {
            backlogs.remove(backlog.key);
        }
    }

    public boolean isEmpty() {
        return waiting.isEmpty();
    }

    /// Chooses calls for all nodes that are not busy, and removes them.
    public List<Move<N, C>> plan(Nodes<N, C> nodes, long now) {
        record Target<N>(N node, double load) {}
        List<Target<N>> targets = new ArrayList<>();
        long processors = 0;
        for (N each : nodes.all()) {
            processors += nodes.processors(each);
            if (!isBusy(each)) {
                targets.add(new Target<>(each, (double) nodes.load(each) / nodes.processors(each)));
            }
        }
        if (targets.isEmpty()) {
            return List.of();
        }
        targets.sort(Comparator.comparingDouble(Target::load));
        double share = (double) waiting.size() / Math.max(1, processors);
        List<Move<N, C>> moves = new ArrayList<>();
        targets.forEach(each -> moves.addAll(plan(nodes, each.node, share, now)));
        return moves;
    }

    /// Chooses calls for a node that has just reported an idle processor, and removes them.
    public List<Move<N, C>> planFor(Nodes<N, C> nodes, N to, long now) {
        return isBusy(to) ? List.of() : plan(nodes, to, waiting.size(), now);
    }

    /// @param share the most calls for each of its processors, so that enough are left for the other idle nodes
    private List<Move<N, C>> plan(Nodes<N, C> nodes, N to, double share, long now) {
        NodeState state = state(to);
        int processors = nodes.processors(to);
        boolean isIdle = state.reportedIdle || nodes.load(to) < processors;
        if (waiting.isEmpty()
                || (!state.reportedIdle
                        && state.hasReceived
                        && now - state.received < (isIdle ? ARRIVAL_NANOS : REPORT_NANOS))) {
            return List.of();
        }
        state.hasReceived = true;
        state.received = now;
        @Nullable Backlog from = longest(nodes, to);
        if (from == null) {
            return List.of();
        }
        int most = MOVES_PER_PROCESSOR_MAX * processors;
        long half = Math.ceilDiv((long) from.calls.size() * processors, processors + nodes.processors(from.key.node));
        long count = Math.min(half, isIdle ? Math.clamp((long) (share * processors), processors, most) : state.step);
        state.step = isIdle ? 1 : Math.min(2 * state.step, most);
        state.reportedIdle = false;
        List<Move<N, C>> moves = from.calls.stream()
                .limit(count)
                .map(each -> new Move<>(each, from.key.node, to))
                .toList();
        moves.forEach(each -> remove(each.call));
        return moves;
    }

    /// The backlog of the highest priority with the most calls for each processor, of those that may go to a node.
    private @Nullable Backlog longest(Nodes<N, C> nodes, N to) {
        @Nullable Backlog best = null;
        double bestLength = 0;
        for (Backlog each : backlogs.values()) {
            double length = (double) each.calls.size() / nodes.processors(each.key.node);
            boolean isBetter = best == null
                    || each.key.priority > best.key.priority
                    || (each.key.priority == best.key.priority && length > bestLength);
            if (isBetter
                    && length > 0
                    && !each.key.node.equals(to)
                    && nodes.mayMove(each.calls.getFirst(), each.key.node, to)) {
                best = each;
                bestLength = length;
            }
        }
        return best;
    }
}
