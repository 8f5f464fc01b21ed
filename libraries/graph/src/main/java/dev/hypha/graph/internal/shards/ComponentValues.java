package dev.hypha.graph.internal.shards;

import dev.hypha.graph.LongRelaxation;
import dev.hypha.graph.internal.edges.Topology;
import java.util.Arrays;

/// Relaxes values along edges without direction and length. A value then reaches its whole component on this worker at
/// once, and supersteps only carry values from one worker to the next.
final class ComponentValues {
    private final LocalComponents components;
    private final long[] values;
    private final boolean[] isOwn;

    /// For the first vertex of each component, the least value that was offered to it.
    private final long[] least;

    /// The first vertices of the components that have got a lower offer.
    private final Frontier offered;

    /// @param values those of the shard
    ComponentValues(Topology topology, long[] values) {
        this.components = new LocalComponents(topology);
        this.values = values;
        this.isOwn = new boolean[values.length];
        this.least = new long[values.length];
        this.offered = new Frontier(values.length);
        Arrays.fill(least, LongRelaxation.UNREACHED);
        for (int partition : topology.assignment().mine()) {
            Arrays.fill(isOwn, topology.start(partition), topology.end(partition), true);
        }
    }

    /// Offers the values of some vertices and mirrors to their components.
    ///
    /// @param lowered receives the vertices of this worker that have taken an offer
    void lower(Frontier offering, Frontier lowered) {
        for (int at = 0; at < offering.count(); at++) {
            int vertex = offering.vertex(at);
            int first = components.first(vertex);
            if (values[vertex] < least[first]) {
                least[first] = values[vertex];
                offered.add(first);
            }
        }
        for (int at = 0; at < offered.count(); at++) {
            long offer = least[offered.vertex(at)];
            for (int member = offered.vertex(at); member != LocalComponents.NONE; member = components.next(member)) {
                if (isOwn[member] && offer < values[member]) {
                    values[member] = offer;
                    lowered.add(member);
                }
            }
        }
        offered.clear();
    }
}
