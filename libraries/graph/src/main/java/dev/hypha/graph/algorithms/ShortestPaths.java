package dev.hypha.graph.algorithms;

import dev.hypha.graph.DoubleRelaxation;
import dev.hypha.graph.Superstep;
import java.util.Optional;

/// The smallest sum of weights on a path from a source to each vertex; infinity if there is no path.
///
/// @param source the id of the source
public record ShortestPaths(long source) implements DoubleRelaxation {
    @Override
    public double initial(Superstep superstep, int vertex) {
        return superstep.id(vertex) == source ? 0 : UNREACHED;
    }

    @Override
    public Optional<String> faultIfSilent() {
        return Optional.of(
                "algorithm.source is " + source + ", and the graph has no such vertex; name one that it has");
    }

    /// The same search with the vertex before each on its path.
    ///
    /// @return the program
    public PathTree withPredecessors() {
        return new PathTree(source, true);
    }
}
