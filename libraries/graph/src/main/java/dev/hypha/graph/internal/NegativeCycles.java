package dev.hypha.graph.internal;

import dev.hypha.graph.GraphException;
import dev.hypha.graph.Superstep;

/// Warns of a search for shortest paths that may never end, and ends it once that is certain.
public final class NegativeCycles {
    /// Along a cycle whose sum is 0, rounding may lower the distances for some rounds.
    private static final int ROUNDING_SUPERSTEPS = 1000;

    private static final int SUSPICIOUS_SUPERSTEPS = 1000;

    private static final String WARNING = "distances are negative and still fall after " + SUSPICIOUS_SUPERSTEPS
            + " supersteps; if the weights of a cycle have a negative sum, the job fails after two more for each vertex";

    private NegativeCycles() {}

    /// Call this when a distance has fallen. Each superstep settles the paths with one more edge, and a shortest path
    /// has fewer edges than the graph has vertices.
    public static void check(Superstep superstep, double distance) {
        if (superstep.number() == SUSPICIOUS_SUPERSTEPS
                && distance < 0
                && superstep instanceof Warnings.Collector warnings) {
            warnings.warn(WARNING);
        }
        if (superstep.number() > 2 * superstep.vertexCount() + ROUNDING_SUPERSTEPS) {
            throw new GraphException(
                    GraphException.Kind.SOURCE,
                    "the weights along a cycle have a negative sum, so there are no shortest paths; correct the"
                            + " weights. In an undirected graph, each edge with a negative weight is such a cycle");
        }
    }
}
