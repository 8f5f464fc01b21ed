package dev.hypha.graph.internal.edges;

import dev.hypha.graph.Combiner;
import dev.hypha.graph.Direction;
import dev.hypha.graph.DoubleRelaxation;
import dev.hypha.graph.DoubleVertexProgram;
import dev.hypha.graph.GraphException;
import dev.hypha.graph.GraphProgram;
import dev.hypha.graph.LongRelaxation;
import dev.hypha.graph.LongVertexProgram;
import dev.hypha.graph.VertexProgram;

/// The parts of the topology that a program reads; no other parts are kept in memory.
///
/// @param direction the direction in which values travel along edges
/// @param collects whether vertices read the values that they receive
/// @param pushes whether vertices write their values to the receiving vertices
/// @param weights whether pushed values depend on weights
/// @param neighbours whether the program accesses the vertices that edges lead to
public record Needs(Direction direction, boolean collects, boolean pushes, boolean weights, boolean neighbours) {
    /// What a program of this kind reads.
    public static Needs of(GraphProgram program) {
        return switch (program) {
            case DoubleVertexProgram it ->
                it.needsEdgeWeights() ? collectingWithWeights(it) : collecting(it.direction());
            case LongVertexProgram it -> collecting(it.direction());
            case LongRelaxation it -> collectingAndPushing(it.direction());
            case DoubleRelaxation it -> pushingWithWeights(it.direction());
            case VertexProgram<?, ?> it -> collectingWithNeighbours(it.direction());
        };
    }

    /// Whether a program cannot run on a graph without weights.
    public static boolean requiresWeights(GraphProgram program) {
        return program instanceof DoubleRelaxation || program.needsEdgeWeights();
    }

    private static Needs collecting(Direction direction) {
        return new Needs(direction, true, false, false, false);
    }

    private static Needs collectingWithWeights(DoubleVertexProgram program) {
        if (program.direction() != Direction.FORWARD || program.combiner() != Combiner.SUM) {
            throw new GraphException(
                    GraphException.Kind.SPECIFICATION,
                    "a DoubleVertexProgram that needs weights has the direction FORWARD and the combiner SUM, were "
                            + program.direction() + " and " + program.combiner() + "; write a VertexProgram instead");
        }
        return new Needs(Direction.FORWARD, true, false, true, true);
    }

    private static Needs collectingAndPushing(Direction direction) {
        return new Needs(direction, true, true, false, false);
    }

    private static Needs pushingWithWeights(Direction direction) {
        return new Needs(direction, false, true, true, false);
    }

    private static Needs collectingWithNeighbours(Direction direction) {
        return new Needs(direction, true, false, false, true);
    }

    /// Whether all vertices read the received values in every superstep, and no other part of the topology is
    /// read.
    boolean pulls() {
        return collects && !pushes && !neighbours;
    }
}
