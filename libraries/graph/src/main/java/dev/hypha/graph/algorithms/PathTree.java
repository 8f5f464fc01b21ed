package dev.hypha.graph.algorithms;

import dev.hypha.graph.Aggregator;
import dev.hypha.graph.ColumnReader;
import dev.hypha.graph.ColumnWriter;
import dev.hypha.graph.GraphException;
import dev.hypha.graph.ResultRow;
import dev.hypha.graph.Superstep;
import dev.hypha.graph.ValueType;
import dev.hypha.graph.VertexIds;
import dev.hypha.graph.VertexProgram;
import dev.hypha.graph.internal.NegativeCycles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/// Shortest paths from one vertex, with the predecessor of each vertex on its path. The result is a [ResultRow] with
/// `distance` and `predecessor`. The source, and vertices that it does not reach, have no predecessor.
///
/// Of several shortest paths, one with the fewest edges counts, and then the predecessor with the smallest id. So the
/// predecessors form a tree, also along edges that weigh nothing.
///
/// @param source the number of the vertex at which all paths begin
/// @param weighted whether distances are those of [ShortestPaths], or else those of [BreadthFirstSearch]
public record PathTree(long source, boolean weighted) implements VertexProgram<PathTree.Path, PathTree.Path> {
    private static final int SOURCES_FOUND = 0;
    private static final List<String> COLUMNS = List.of("distance", "predecessor");
    private static final Path NONE = new Path(Double.POSITIVE_INFINITY, 0, false);

    private static final ValueType<Path> TYPE = new ValueType<>() {
        @Override
        public void write(Path path, ColumnWriter out) throws IOException, InterruptedException {
            out.writeDouble(path.distance);
            out.writeLong(path.predecessor);
            out.writeInt(path.hasPredecessor ? 1 : 0);
        }

        @Override
        public Path read(ColumnReader in) throws IOException, InterruptedException {
            return new Path(in.readDouble(), in.readLong(), in.readInt() == 1);
        }
    };

    /// The best path to a vertex so far, or the offer of one.
    ///
    /// @param distance its length
    /// @param predecessor the number of the vertex before its end
    /// @param hasPredecessor false if it has no edge
    public record Path(double distance, long predecessor, boolean hasPredecessor) {}

    @Override
    public ValueType<Path> valueType() {
        return TYPE;
    }

    @Override
    public ValueType<Path> messageType() {
        return TYPE;
    }

    @Override
    public Optional<BinaryOperator<Path>> combiner() {
        return Optional.of(
                BinaryOperator.minBy(Comparator.comparingDouble(Path::distance).thenComparingLong(Path::predecessor)));
    }

    @Override
    public boolean needsEdgeWeights() {
        return weighted;
    }

    @Override
    public List<Aggregator> aggregators() {
        return List.of(Aggregator.SUM);
    }

    @Override
    public int superstepsMax() {
        return Integer.MAX_VALUE;
    }

    @Override
    public Optional<String> faultIfSilent() {
        return new ShortestPaths(source).faultIfSilent();
    }

    @Override
    public Path initial(Superstep superstep, int vertex) {
        superstep.aggregate(SOURCES_FOUND, superstep.id(vertex) == source ? 1 : 0);
        return NONE;
    }

    @Override
    public void compute(Vertex<Path, Path> vertex, Iterable<Path> offers) {
        if (vertex.superstep().number() == 1) {
            if (vertex.superstep().aggregated(SOURCES_FOUND) == 0) {
                throw new GraphException(
                        GraphException.Kind.SPECIFICATION, faultIfSilent().orElseThrow());
            } else if (vertex.id() == source) {
                take(vertex, new Path(0, 0, false));
            }
        }
        for (Path offer : offers) {
            if (offer.distance < vertex.value().distance) {
                take(vertex, offer);
            }
        }
        vertex.halt();
    }

    private void take(Vertex<Path, Path> vertex, Path path) {
        NegativeCycles.check(vertex.superstep(), path.distance);
        vertex.value(path);
        for (int edge = 0; edge < vertex.outDegree(); edge++) {
            double length = weighted ? vertex.weight(edge) : 1;
            if (Double.isNaN(length)) {
                throw new GraphException(
                        GraphException.Kind.SOURCE, "an edge has the weight NaN; give it a number, or leave it out");
            }
            vertex.send(vertex.neighbour(edge), new Path(path.distance + length, vertex.id(), true));
        }
    }

    @Override
    public ResultRow result(Path path, VertexIds ids) {
        List<@Nullable Object> values = new ArrayList<>();
        if (weighted) {
            values.add(path.distance);
        } else {
            values.add((long) path.distance); // infinity becomes the largest long
        }
        values.add(path.hasPredecessor ? ids.idOf(path.predecessor) : null);
        return new ResultRow(COLUMNS, values);
    }
}
