package dev.hypha.graph.internal;

import dev.hypha.graph.GraphException;
import dev.hypha.graph.Superstep;

/// Ends a search for shortest paths that would never end.
public final class NegativeCycles {
    /// Along a cycle whose sum is 0, rounding may lower the distances for some rounds.
    private static final int ROUNDING_SUPERSTEPS = 1000;

    private NegativeCycles() {}

    /// Call this when a distance has fallen. Each superstep settles the paths with one more edge, and a shortest path
    /// has fewer edges than the graph has vertices.
    public static void refuseIfCertain(Superstep superstep) {
        if (superstep.number() > 2 * superstep.vertexCount() + ROUNDING_SUPERSTEPS) {
            throw new GraphException(
                    GraphException.Kind.SOURCE,
                    "the weights along a cycle have a negative sum, so there are no shortest paths; correct the"
                            + " weights. In an undirected graph, each edge with a negative weight is such a cycle");
        }
    }
}
