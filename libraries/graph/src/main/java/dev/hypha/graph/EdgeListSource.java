package dev.hypha.graph;

import dev.hypha.graph.internal.edges.EdgeReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// A graph in text files: a line for each edge, `source target` or `source target weight`.
///
/// The format of the files is detected; [TextEdges] also accepts an [EdgeFormat], and describes what is read. With a
/// file of vertices, the files are in LDBC Graphalytics' EVLP format: an id on each line, and edges whose weights are
/// ignored if the graph has none.
///
/// @param vertices the file of vertices; without it the vertices are the ends of the edges
/// @param edges the file of edges
/// @param directed whether edges have a direction
/// @param weighted whether lines have a third column, which is read as the weight
public record EdgeListSource(Optional<Path> vertices, Path edges, boolean directed, boolean weighted)
        implements GraphSource {

    /// A directed graph without weights, from its edges.
    ///
    /// @param edges the file of edges
    /// @return the source
    public static EdgeListSource of(Path edges) {
        return new EdgeListSource(Optional.empty(), edges, true, false);
    }

    /// A graph of LDBC Graphalytics: `<base>.v` and `<base>.e`, or both with `.gz`.
    ///
    /// @param base the common part of the two names
    /// @param directed whether edges have a direction
    /// @param weighted whether edges have weights
    /// @return the source
    public static EdgeListSource graphalytics(Path base, boolean directed, boolean weighted) {
        return new EdgeListSource(Optional.of(existing(base, ".v")), existing(base, ".e"), directed, weighted);
    }

    private static Path existing(Path base, String ending) {
        String name = base.getFileName() + ending;
        Path packed = base.resolveSibling(name + ".gz");
        return Files.exists(packed) ? packed : base.resolveSibling(name);
    }

    private TextEdges files() {
        return EdgeReader.of(this).source();
    }

    /// The same files with ids that are texts, such as accounts or addresses. [TextEdges#withTextIds] also takes a
    /// format, which says whether there is a header.
    ///
    /// @return the source
    public TextIdSource withTextIds() {
        return EdgeReader.of(this).source().withTextIds();
    }

    @Override
    public boolean edgesNameVertices() {
        return vertices.isEmpty();
    }

    @Override
    public void scanVertices(VertexConsumer consumer) throws IOException {
        files().scanVertices(consumer);
    }

    @Override
    public void scanEdges(EdgeConsumer consumer) throws IOException {
        files().scanEdges(consumer);
    }
}
