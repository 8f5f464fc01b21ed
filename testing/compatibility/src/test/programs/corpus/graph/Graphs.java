package corpus;

import dev.hypha.compatibility.CorpusRunner;
import dev.hypha.graph.EdgeListSource;
import dev.hypha.graph.FileSink;
import dev.hypha.graph.GraphJob;
import dev.hypha.graph.GraphProgram;
import dev.hypha.graph.GraphSource;
import dev.hypha.graph.algorithms.BreadthFirstSearch;
import dev.hypha.graph.algorithms.ClusteringCoefficient;
import dev.hypha.graph.algorithms.CommunityDetection;
import dev.hypha.graph.algorithms.ConnectedComponents;
import dev.hypha.graph.algorithms.PageRank;
import dev.hypha.graph.algorithms.ShortestPaths;
import dev.hypha.graph.algorithms.TriangleCount;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The reader of edges, and the algorithms.
public final class Graphs {
    public static Object edges(Path folder, Path file) throws IOException {
        return read(EdgeListSource.of(file));
    }

    static Object read(GraphSource source) throws IOException {
        List<String> edges = new ArrayList<>();
        source.scanEdges((from, to, weight) -> edges.add(from + ">" + to + (source.weighted() ? " " + weight : "")));
        return edges;
    }

    public static Object graphs(Path folder, Path file) throws IOException, InterruptedException {
        List<String> results = new ArrayList<>();
        for (GraphProgram algorithm : List.<GraphProgram>of(
                new BreadthFirstSearch(1),
                new ShortestPaths(1),
                new ConnectedComponents(),
                new CommunityDetection(3),
                new ClusteringCoefficient(),
                new TriangleCount(),
                new PageRank(0.85, 5))) {
            Path out = folder.resolve(algorithm.getClass().getSimpleName());
            GraphJob.of(new EdgeListSource(Optional.empty(), file, true, true), algorithm)
                    .workers(1)
                    .partitions(2)
                    .sink(FileSink.into(out))
                    .run();
            // The last digits depend on the order of additions.
            results.add(out.getFileName() + ": " + CorpusRunner.linesIn(out).replaceAll("(\\.\\d{8})\\d+", "$1"));
        }
        return results;
    }
}
