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
import java.util.SequencedMap;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/// Moves the waiting calls of one caller to nodes where none waits. Not thread-safe.
///
/// A node is busy from the moment that it queues a call until it reports an idle processor. A node that is known to be
/// idle gets its share of the longest backlog, at most half, so a call seldom moves twice. Any other node that is not
/// busy gets one call, and then twice as many each time: its calls may all be asleep, or its report may be on the way.
/// Calls from a full node always come in such steps, because processors do not show how much room there is for them.
///
/// @param <N> the type that represents nodes
/// @param <C> the type that represents calls
public final class Balancer<N, C> {
    /// Long enough for moved calls to arrive, and to count as the node's load.
    private static final long ARRIVAL_NANOS = MILLISECONDS.toNanos(15);

    /// Long enough for a node to find that a new function computes, and to report that its calls wait.
    private static final long REPORT_NANOS = MILLISECONDS.toNanos(150);

    private static final int MOVES_PER_PROCESSOR_MAX = 256;

    /// Each call may be of another kind, so a plan looks at only so many backlogs, and the next at others.
    private static final int BACKLOGS_MAX = 128;

    /// What the caller knows about nodes.
    public interface Nodes<N, C> {
        /// The nodes that run calls.
        Collection<N> all();

        int processors(N node);

        /// The caller's unfinished calls there.
        long load(N node);

        /// Whether a call, and so each of its kind, may go from one node to another.
        boolean mayMove(Move<N, C> move);
    }

    /// A call to take back, and to send to another node.
    ///
    /// @param fromFull whether it waits at a node that is [full][Obstacle#meansFull]
    public record Move<N, C>(C call, N from, N to, boolean fromFull) {}

    private static final class NodeState {
        boolean busy;
        boolean reportedIdle;
        boolean hasReceived;
        long receivedNanos;
        int step = 1;
        int returning;
    }

    private record Key<N>(N node, Object kind, int priority, boolean isFull) {}

    private record Backlog<N, C>(Key<N> key, SequencedSet<C> calls) {
        Move<N, C> firstTo(N to) {
            return new Move<>(calls.getFirst(), key.node, to, key.isFull);
        }
    }

    private final Map<N, NodeState> states = new HashMap<>();
    private final SequencedMap<Key<N>, Backlog<N, C>> backlogs = new LinkedHashMap<>();
    private final Map<C, Backlog<N, C>> waiting = new HashMap<>();

    /// The last call of each move, until it has come back. Only then does the load of its new node show it.
    private final Map<C, NodeState> returning = new HashMap<>();

    private NodeState state(N node) {
        return states.computeIfAbsent(node, _ -> new NodeState());
    }

    /// Records that a call waits at a node.
    public void queuedAt(N node, boolean isFull) {
        NodeState state = state(node);
        state.busy |= !isFull;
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
    public void add(C call, N node, Object kind, int priority, boolean isFull) {
        remove(call);
        Key<N> key = new Key<>(node, kind, priority, isFull);
        Backlog<N, C> backlog = backlogs.computeIfAbsent(key, _ -> new Backlog<>(key, new LinkedHashSet<>()));
        waiting.put(call, backlog);
        backlog.calls.add(call);
    }

    /// Removes a call that starts, has come back, or has ended.
    public void remove(C call) {
        @Nullable NodeState awaiting = returning.isEmpty() ? null : returning.remove(call);
        if (awaiting != null) {
            awaiting.returning--;
        }
        @Nullable Backlog<N, C> backlog = waiting.remove(call);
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
        List<Backlog<N, C>> sources = sources();
        targets.forEach(each -> moves.addAll(plan(nodes, sources, each.node, share, now)));
        return List.copyOf(moves);
    }

    /// Chooses calls for a node that has just reported room, and removes them.
    public List<Move<N, C>> planFor(Nodes<N, C> nodes, N to, long now) {
        return isBusy(to) ? List.of() : plan(nodes, sources(), to, waiting.size(), now);
    }

    private List<Backlog<N, C>> sources() {
        List<Backlog<N, C>> some =
                backlogs.values().stream().limit(BACKLOGS_MAX + states.size()).toList();
        if (some.size() < backlogs.size()) {
            some.forEach(each -> backlogs.putLast(each.key, each));
        }
        return some;
    }

    /// @param share the most calls for each of its processors, so that enough are left for the other idle nodes
    private List<Move<N, C>> plan(Nodes<N, C> nodes, List<Backlog<N, C>> sources, N to, double share, long now) {
        NodeState state = state(to);
        int processors = nodes.processors(to);
        boolean isIdle = state.reportedIdle || (state.returning == 0 && nodes.load(to) < processors);
        long pause = state.reportedIdle || !state.hasReceived ? Long.MAX_VALUE : now - state.receivedNanos;
        @Nullable
        Backlog<N, C> from = pause < (state.returning > 0 ? REPORT_NANOS : ARRIVAL_NANOS)
                ? null
                : longest(nodes, sources, to, !isIdle && pause < REPORT_NANOS);
        if (from == null) {
            return List.of();
        }
        int most = MOVES_PER_PROCESSOR_MAX * processors;
        boolean isStep = from.key.isFull || !isIdle;
        long count = isStep ? state.step : Math.clamp((long) (share * processors), processors, most);
        if (!from.key.isFull) {
            count = Math.min(
                    count,
                    Math.ceilDiv((long) from.calls.size() * processors, processors + nodes.processors(from.key.node)));
        }
        List<Move<N, C>> moves = new ArrayList<>();
        while (from != null && moves.size() < count) {
            moves.add(from.firstTo(to));
            remove(from.calls.getFirst());
            from = from.calls.isEmpty() ? longest(nodes, sources, to, true) : from;
        }
        returning.put(moves.getLast().call, state);
        state.returning++;
        state.step = isStep ? Math.min(2 * moves.size(), most) : 1;
        state.reportedIdle = false;
        state.hasReceived = true;
        state.receivedNanos = now;
        return List.copyOf(moves);
    }

    /// The backlog of the highest priority with the most calls for each processor, of those that may go to a node.
    private @Nullable Backlog<N, C> longest(Nodes<N, C> nodes, List<Backlog<N, C>> sources, N to, boolean onlyFull) {
        @Nullable Backlog<N, C> best = null;
        double bestLength = 0;
        for (Backlog<N, C> each : sources) {
            double length = (double) each.calls.size() / nodes.processors(each.key.node);
            boolean isBetter = best == null
                    || each.key.priority > best.key.priority
                    || (each.key.priority == best.key.priority && length > bestLength);
            if (isBetter
                    && length > 0
                    && !each.key.node.equals(to)
                    && (each.key.isFull || !onlyFull)
                    && nodes.mayMove(each.firstTo(to))) {
                best = each;
                bestLength = length;
            }
        }
        return best;
    }
}
