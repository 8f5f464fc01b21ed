package dev.hypha.graph.internal.engine;

import dev.hypha.graph.GraphProgram;
import dev.hypha.graph.GraphSource;
import dev.hypha.graph.VertexProgram;
import dev.hypha.graph.algorithms.BreadthFirstSearch;
import dev.hypha.graph.algorithms.CustomPageRank;
import dev.hypha.graph.algorithms.PageRank;
import dev.hypha.graph.algorithms.PathTree;
import dev.hypha.graph.internal.Descriptions;
import dev.hypha.graph.internal.Warnings;
import dev.hypha.graph.internal.edges.Needs;
import java.util.Optional;

/// Finds out that a program takes no notice of the weights of its graph.
public final class IgnoredWeights {
    private IgnoredWeights() {}

    public static Optional<String> warning(GraphSource source, GraphProgram program) {
        boolean isBuiltIn = program.getClass().getPackageName().equals(PageRank.class.getPackageName());
        if (!source.weighted() || Needs.requiresWeights(program) || (program instanceof VertexProgram && !isBuiltIn)) {
            return Optional.empty();
        }
        String remedy = switch (program) {
            case PageRank _, CustomPageRank _ ->
                "to rank by them, set algorithm.weighted to true, or use PageRank.weighted(); otherwise";
            case BreadthFirstSearch _, PathTree _ -> "sssp adds them up; otherwise";
            default -> "if that is meant,";
        };
        return Optional.of(Warnings.OTHER_WORK + " " + Descriptions.of(program) + " ignores the weights of "
                + Descriptions.of(source) + "; " + remedy + " set graph.weighted to false");
    }
}
