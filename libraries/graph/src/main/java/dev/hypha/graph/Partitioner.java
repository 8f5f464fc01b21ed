package dev.hypha.graph;

import dev.hypha.graph.internal.edges.LongIndex;
import dev.hypha.graph.internal.edges.Ranges;
import dev.hypha.spi.internal.Services;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/// Divides the vertices into partitions, the unit of assignment to workers and of checkpoints.
///
/// Every node prepares its own division from the source, so the result must be the same everywhere. Implementations
/// must be immutable once prepared.
@FunctionalInterface
public interface Partitioner {
    /// Prepares the division of a graph.
    ///
    /// @param source the graph, which may be scanned
    /// @param partitions the number of partitions, at least 1
    /// @return the division
    /// @throws IOException if the source cannot be read
    Division prepare(GraphSource source, int partitions) throws IOException;

    /// A division of all vertices into partitions.
    @FunctionalInterface
    interface Division {
        /// The partition of a vertex.
        ///
        /// @param id its id
        /// @return the partition's number, from 0
        int partitionOf(long id);
    }

    /// By a hash of the id: partitions have about as many vertices each, whatever the ids are. Edges are not
    /// considered. Needs no scan.
    ///
    /// @return the partitioner
    static Partitioner hash() {
        return (source, partitions) -> id -> (int) Math.unsignedMultiplyHigh(LongIndex.mix(id), partitions);
    }

    /// By ranges of ids with about as many vertices each: vertices with similar ids stay together.
    ///
    /// @return the partitioner
    static Partitioner range() {
        return (source, partitions) -> Ranges.byVertices(source, partitions);
    }

    /// By ranges of ids with about as many edges (and vertices) each, because the work of a superstep depends on
    /// both.
    ///
    /// @return the partitioner
    static Partitioner edgeBalanced() {
        return (source, partitions) -> Ranges.byEdges(source, partitions);
    }

    /// The partitioners that a job's description can name: the engine's own, and those on the class path.
    ///
    /// @return the partitioners by name: `hash`, `range`, `edge-balanced`, and those of every
    ///     [PartitionerProvider]
    static Map<String, Partitioner> named() {
        Map<String, Partitioner> named =
                new TreeMap<>(Map.of("hash", hash(), "range", range(), "edge-balanced", edgeBalanced()));
        Services.loadWithUnit(PartitionerProvider.class).forEach(each -> named.putIfAbsent(each.name(), each.create()));
        return named;
    }

    /// The partitioner with a name.
    ///
    /// @param name as in [#named]
    /// @return the partitioner
    static Partitioner of(String name) {
        Partitioner partitioner = named().get(name.toLowerCase(Locale.ROOT));
        if (partitioner == null) {
            throw new GraphException(
                    GraphException.Kind.SPECIFICATION,
                    "there is no partitioner '" + name + "'; there are " + named().keySet());
        }
        return partitioner;
    }
}
