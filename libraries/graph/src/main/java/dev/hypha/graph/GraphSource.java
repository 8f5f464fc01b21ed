package dev.hypha.graph;

import java.io.IOException;

/// The source of a graph's vertices and edges.
///
/// Each worker may scan the edges of the whole source twice, once to count them and once to keep its own. So a source
/// must give the same vertices and edges each time, on every node. Scans may run on several threads at once, each
/// with its own consumer. The engine drops loops, and counts duplicate edges once (with the smallest of their
/// weights).
public interface GraphSource {
    /// Whether edges have a direction. An undirected edge is scanned once, in either direction.
    ///
    /// @return true if edges have a direction
    boolean directed();

    /// Whether edges have weights.
    ///
    /// @return true if edges have weights
    boolean weighted();

    /// Whether the source has no duplicate edges (in an undirected graph, in either direction). Loading is
    /// cheaper then.
    ///
    /// @return false if this is not known
    default boolean simple() {
        return false;
    }

    /// Whether [#scanEdges] names every vertex, as an end of an edge or of a loop. If so, [#scanVertices] is not
    /// called.
    ///
    /// @return false if some vertices may be missing
    default boolean edgesNameVertices() {
        return false;
    }

    /// Whether the source may be scanned only once, because it changes or is slow, as a table in use. One worker then
    /// scans it, and all keep a copy in temporary files.
    ///
    /// @return false by default
    default boolean needsCopy() {
        return false;
    }

    /// Passes every vertex to the consumer at least once, in any order.
    ///
    /// @param vertices receives each id
    /// @throws IOException if the source cannot be read
    void scanVertices(VertexConsumer vertices) throws IOException;

    /// Passes every edge to the consumer. Its ends are among the vertices.
    ///
    /// @param edges receives each edge
    /// @throws IOException if the source cannot be read
    void scanEdges(EdgeConsumer edges) throws IOException;

    /// Receives vertices.
    @FunctionalInterface
    interface VertexConsumer {
        /// Receives a vertex.
        ///
        /// @param id the vertex's id, any number
        void vertex(long id);
    }

    /// Receives edges.
    @FunctionalInterface
    interface EdgeConsumer {
        /// Receives an edge.
        ///
        /// @param source the id of the vertex at which it begins
        /// @param target the id of the vertex at which it ends
        /// @param weight its weight, or 1 if the graph has no weights
        void edge(long source, long target, double weight);
    }
}
