package dev.hypha.graph.algorithms;

import dev.hypha.graph.Combiner;
import dev.hypha.graph.Direction;
import dev.hypha.graph.GraphException;
import dev.hypha.graph.LongVertexProgram;
import dev.hypha.graph.Superstep;
import java.util.Set;

/// Community detection by label propagation, deterministic and synchronous.
///
/// Labels are initially the ids. In each iteration every vertex takes the most frequent label of its neighbours, in
/// either direction (a neighbour with edges in both directions counts twice). If several labels are equally frequent,
/// it takes the smallest. A vertex without neighbours keeps its own label.
///
/// @param iterations the number of iterations, at least 0
public record CommunityDetection(int iterations) implements LongVertexProgram {
    /// Checks the number.
    public CommunityDetection {
        if (iterations < 0) {
            throw new GraphException(
                    GraphException.Kind.SPECIFICATION, "cdlp has at least 0 iterations, was " + iterations);
        }
    }

    @Override
    public Direction direction() {
        return Direction.BOTH;
    }

    @Override
    public Combiner combiner() {
        return Combiner.NONE;
    }

    @Override
    public int superstepsMax() {
        return iterations;
    }

    @Override
    public long initial(Superstep superstep, int vertex) {
        return superstep.id(vertex);
    }

    @Override
    public long signal(Superstep superstep, int vertex, long value) {
        return value;
    }

    @Override
    public long reduce(long value, long[] heard, int count) {
        return count == 0 ? value : LabelCounts.mostFrequent(heard, count);
    }

    @Override
    public long compute(Superstep superstep, int vertex, long value, long combined) {
        return combined;
    }

    @Override
    public boolean valuesAreVertices() {
        return true;
    }

    @Override
    public Set<String> changeableParameters() {
        return Set.of("iterations");
    }
}
