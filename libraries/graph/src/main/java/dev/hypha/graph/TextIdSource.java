package dev.hypha.graph;

import dev.hypha.graph.internal.Descriptions;
import java.io.IOException;

/// A graph whose ids are texts, such as accounts or addresses. Texts that differ in any way are different vertices.
///
/// One worker scans it, once for each execution. All workers keep the texts in temporary files, and programs get
/// [numbers][VertexIds]. Results have the texts again.
public interface TextIdSource extends GraphSource {
    /// Passes every edge to the consumer. Unless [#edgesNameVertices], every vertex must come before its edges.
    ///
    /// @param texts receives vertices and edges
    /// @throws IOException if the source cannot be read
    void scanTexts(TextConsumer texts) throws IOException;

    /// @return true by default
    @Override
    default boolean edgesNameVertices() {
        return true;
    }

    @Override
    default boolean needsCopy() {
        return true;
    }

    /// Fails, because only a job gives the vertices their numbers.
    @Override
    default void scanVertices(VertexConsumer vertices) {
        throw hasNoNumbers();
    }

    /// Fails, because only a job gives the vertices their numbers.
    @Override
    default void scanEdges(EdgeConsumer edges) {
        throw hasNoNumbers();
    }

    private GraphException hasNoNumbers() {
        return new GraphException(
                GraphException.Kind.SPECIFICATION,
                Descriptions.of(this)
                        + " has text ids, and numbers are needed here; give it to a job, or use scanTexts");
    }

    /// Receives vertices and edges.
    interface TextConsumer {
        /// Receives a vertex, which need not have edges.
        ///
        /// @param id its id
        void vertex(String id);

        /// Receives an edge.
        ///
        /// @param source the id of the vertex at which it begins
        /// @param target the id of the vertex at which it ends
        /// @param weight its weight, or 1 if the graph has no weights
        void edge(String source, String target, double weight);
    }
}
