package dev.hypha.graph.algorithms;

import dev.hypha.graph.LongRelaxation;
import dev.hypha.graph.Superstep;
import java.util.Optional;

/// The distance of each vertex from a source, in edges; 9223372036854775807 if it cannot be reached.
///
/// @param source the id of the source
public record BreadthFirstSearch(long source) implements LongRelaxation {
    @Override
    public long initial(Superstep superstep, int vertex) {
        return superstep.id(vertex) == source ? 0 : UNREACHED;
    }

    @Override
    public int edgeLength() {
        return 1;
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
        return new PathTree(source, false);
    }
}
