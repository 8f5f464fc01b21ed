package dev.hypha.graph.internal.engine;

import dev.hypha.graph.GraphSource;
import dev.hypha.graph.Partitioner;
import dev.hypha.graph.internal.Links;
import dev.hypha.graph.internal.edges.Assignment;
import dev.hypha.graph.internal.edges.EdgeSpace;
import dev.hypha.graph.internal.edges.Needs;
import dev.hypha.graph.internal.edges.Topology;
import dev.hypha.graph.internal.edges.TopologyLoader;
import java.util.List;
import java.util.Optional;

/// A file that two workers load for a kind of program.
record Loading(GraphSource source, Needs needs) {
    /// What a worker has loaded, as a text.
    ///
    /// @param links empty if it scans the file by itself
    String load(int worker, Optional<Links> links) {
        Topology part = TopologyLoader.load(
                source, Partitioner.hash(), new Assignment(2, worker, List.of(0, 1)), needs, EdgeSpace.MEMORY, links);
        StringBuilder text = new StringBuilder(part.fingerprint() + ", " + part.edges() + " edges:");
        for (int vertex = part.start(worker); vertex < part.end(worker); vertex++) {
            text.append(' ').append(part.id(vertex)).append('/').append(part.outDegree(vertex));
        }
        return text.toString();
    }
}
