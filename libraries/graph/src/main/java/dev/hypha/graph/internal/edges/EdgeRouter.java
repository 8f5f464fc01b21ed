package dev.hypha.graph.internal.edges;

import dev.hypha.graph.Direction;
import dev.hypha.graph.GraphException;
import dev.hypha.graph.GraphSource;
import dev.hypha.graph.Partitioner;
import dev.hypha.graph.internal.Descriptions;
import dev.hypha.spi.internal.Thresholds;
import java.io.IOException;
import java.io.UncheckedIOException;

/// Determines the role of each edge of a source for one worker. Each source is scanned by two routers: one counts,
/// the other one fills tables.
///
/// With direction BOTH, the lowest bit of an entry distinguishes an edge from its opposite: it is 1 for an edge that
/// leaves the receiving vertex.
abstract class EdgeRouter {
    private static final int BATCH = Thresholds.of(1024, 4);

    private final GraphSource source;
    private final boolean directed;
    private final Needs needs;
    private final Partitioner.Division division;
    /// For each partition, 1 if it is this worker's. Sums of these take the place of branches, which the processor
    /// would guess wrongly for every other edge.
    private final int[] mine;

    private final boolean bothWays;
    private final boolean hasOnlyIncoming;

    // The edges that wait to be routed. Looking up an end rarely hits the processor's cache. In a short loop over many
    // edges, those look-ups overlap.
    private final long[] tailIds = new long[BATCH];
    private final long[] headIds = new long[BATCH];
    private final double[] weights = new double[BATCH];
    private final int[] tailsHere = new int[BATCH];
    private final int[] headsHere = new int[BATCH];
    private final int[] tails = new int[BATCH];
    private final int[] heads = new int[BATCH];
    private int waiting;

    /// The positions of those waiting edges that the current step is about.
    private final int[] chosen = new int[BATCH];

    /// @param hasOnlyIncoming see [EdgeExchange#hasOnlyIncoming]
    EdgeRouter(
            GraphSource source,
            Assignment assignment,
            Needs needs,
            Partitioner.Division division,
            boolean hasOnlyIncoming) {
        this.hasOnlyIncoming = hasOnlyIncoming;
        this.directed = source.directed();
        this.source = source;
        this.needs = needs;
        this.division = division;
        this.bothWays = bothWays(source, needs);
        this.mine = new int[assignment.partitions()];
        for (int partition : assignment.mine()) {
            mine[partition] = 1;
        }
    }

    /// Whether both ends of an edge receive values, and must distinguish edges from their opposites.
    static boolean bothWays(GraphSource source, Needs needs) {
        return needs.direction() == Direction.BOTH && source.directed();
    }

    final boolean isMine(long id) {
        return mine[division.partitionOf(id)] == 1;
    }

    /// Handles all edges of the source.
    final void scan() throws IOException {
        try {
            source.scanEdges((from, to, weight) -> {
                try {
                    if (from == to) {
                        loop(from);
                    } else {
                        edge(from, to, weight);
                        if (!directed) {
                            edge(to, from, weight);
                        }
                    }
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        routeWaiting();
    }

    private void edge(long from, long to, double weight) throws IOException {
        if (Double.isNaN(weight) && needs.weights() && !needs.pushes()) { // a search may never reach the edge
            throw new GraphException(
                    GraphException.Kind.SOURCE,
                    "an edge of " + Descriptions.of(source) + " has the weight NaN; give it a number, or leave it out");
        }
        tailIds[waiting] = from;
        headIds[waiting] = to;
        weights[waiting] = weight;
        tailsHere[waiting] = hasOnlyIncoming ? 0 : mine[division.partitionOf(from)];
        headsHere[waiting] = hasOnlyIncoming && directed ? 1 : mine[division.partitionOf(to)];
        waiting += tailsHere[waiting] | headsHere[waiting];
        if (waiting == BATCH) {
            routeWaiting();
        }
    }

    private void routeWaiting() throws IOException {
        for (int edge = 0; edge < waiting; edge++) {
            tails[edge] = number(tailIds[edge]);
        }
        for (int i = 0, count = choose(headsHere, bothWays || needs.neighbours()); i < count; i++) {
            heads[chosen[i]] = number(headIds[chosen[i]]);
        }
        for (int i = 0, count = choose(tailsHere, false); i < count; i++) {
            int edge = chosen[i];
            leave(tails[edge], headIds[edge], heads[edge], weights[edge]);
        }
        for (int i = 0, count = choose(headsHere, bothWays); i < count; i++) {
            int edge = chosen[i];
            arrive(tails[edge], tailsHere[edge] == 1, heads[edge], headsHere[edge] == 1, weights[edge]);
        }
        waiting = 0;
    }

    /// Chooses the waiting edges that have a mark, or all of them, and returns their number.
    private int choose(int[] marks, boolean all) {
        int count = 0;
        for (int edge = 0; edge < waiting; edge++) {
            chosen[count] = edge;
            count += all ? 1 : marks[edge];
        }
        return count;
    }

    private void arrive(int tail, boolean tailHere, int head, boolean headHere, double weight) throws IOException {
        boolean both = needs.direction() == Direction.BOTH;
        // If values travel in both directions, one table serves to collect and to push: its entries
        // are always vertices of this worker, and its rows include those of mirrors, which push.
        boolean mirrored = both && needs.pushes();
        if (mirrored ? tailHere : headHere) {
            collect(head, bothWays ? tail << 1 : tail, weight);
        }
        if (mirrored ? headHere && (bothWays || !tailHere) : bothWays && tailHere) {
            collect(tail, bothWays ? head << 1 | 1 : head, weight);
        }
        if (!both && needs.pushes()) {
            push(tail, head, weight);
        }
    }

    /// Handles an edge from a vertex to itself, which only shows that the vertex exists.
    abstract void loop(long id);

    /// The number of a vertex of this worker, or of a mirror.
    abstract int number(long id);

    /// Handles an edge that leaves a vertex of this worker.
    ///
    /// @param tail the vertex
    /// @param to the id of its end
    /// @param head the number of its end, if the program needs the vertices that edges lead to
    abstract void leave(int tail, long to, int head, double weight) throws IOException;

    /// Adds a vertex from which another one receives values; with a tag, if values travel in both directions
    /// along directed edges.
    abstract void collect(int receiver, int sender, double weight) throws IOException;

    /// Adds a vertex to which another one sends values.
    abstract void push(int sender, int receiver, double weight) throws IOException;
}
