package dev.hypha.graph;

import dev.hypha.graph.GraphException.Kind;
import dev.hypha.graph.internal.edges.EdgeParts;
import dev.hypha.graph.internal.edges.TextIdFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/// A graph in text files of various formats: a line for each edge, or for each vertex with its neighbours, or a
/// matrix of Matrix Market.
///
/// Ids are whole numbers from -2^63 to 2^63 - 1. Lines that start with `#` or `%`, and empty lines, are skipped.
/// Compression, encoding, line ends, separator and header are detected from the file; an [EdgeFormat] states those
/// that must not be detected. Lines that are not understood are refused with their number. If nothing names the
/// columns and all rows have the same number of them, the first ones are read, and a job warns of the others. With a
/// file of vertices, an edge to any other vertex is refused. The files must be the same on every node that runs a
/// worker.
///
/// @param vertices the file of vertices, an id on each line; without it the vertices are the ends of the edges
/// @param edges the file of edges; like that of vertices, it may be a folder of parts, or a pattern
/// @param directed whether edges have a direction
/// @param weighted whether edges have weights
/// @param format the known properties of the files
public record TextEdges(Optional<Path> vertices, Path edges, boolean directed, boolean weighted, EdgeFormat format)
        implements GraphSource {

    /// Checks that the format allows weights.
    public TextEdges {
        if (weighted && format.adjacency()) {
            throw new GraphException(
                    Kind.SPECIFICATION,
                    "source.adjacency is for graphs without weights, as its lines have none, and graph.weighted is true");
        }
    }

    /// The same files with ids that are texts, such as accounts or addresses.
    ///
    /// @return the source
    public TextIdSource withTextIds() {
        return new TextIdFiles(this);
    }

    @Override
    public boolean edgesNameVertices() {
        return vertices.isEmpty();
    }

    @Override
    public void scanVertices(VertexConsumer consumer) throws IOException {
        EdgeParts.of(this).scanVertices(consumer);
    }

    @Override
    public void scanEdges(EdgeConsumer consumer) throws IOException {
        EdgeParts.of(this).scanEdges(consumer);
    }

    /// The file of edges, for messages.
    @Override
    public String toString() {
        return edges.toString();
    }
}
