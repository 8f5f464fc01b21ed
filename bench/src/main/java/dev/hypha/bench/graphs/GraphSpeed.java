package dev.hypha.bench.graphs;

import dev.hypha.bench.GraphsPlugin;
import dev.hypha.bench.support.Figures;
import dev.hypha.bench.support.Size;
import dev.hypha.bench.support.TempFolder;
import java.lang.reflect.Array;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/// Compares each algorithm on two workers with one thread over arrays, in turns and without loading. All results are
/// checked.
public final class GraphSpeed {
    private static final int ITERATIONS = 10;
    private static final double DAMPING = 0.85;
    private static final Duration EACH =
            Duration.ofMillis(Size.of(1000 * Integer.getInteger("hypha.bench.seconds", 5), 0));
    private static final int TURNS_MIN = Size.of(5, 1);

    private record Algorithm(String name, Callable<Object> arrays, Callable<Object> hypha) {}

    private GraphSpeed() {}

    /// Prints a table.
    ///
    /// @param arguments files with two ids in each line, or `rmat-SCALE`
    public static void main(String[] arguments) throws Exception {
        Figures.header("graph", "algorithm", "one thread, ms", "two workers, ms", "speed / one thread");
        for (String name : arguments.length > 0 ? List.of(arguments) : List.of(Size.isTiny() ? "rmat-8" : "rmat-16")) {
            try (TempFolder folder = TempFolder.create();
                    GraphsPlugin hypha = new GraphsPlugin()) {
                Path file = EdgeFiles.of(name, folder.path());
                ArrayGraph graph = ArrayGraph.read(file);
                double[] weights = graph.weights();
                hypha.load(graph.ids, graph.out().offsets, graph.out().targets, weights, 2, folder.path());
                for (Algorithm algorithm : algorithms(graph, weights, hypha)) {
                    if (algorithm.name.matches(System.getProperty("hypha.bench.algorithms", ".*"))) {
                        compare(file.getFileName().toString(), algorithm);
                    }
                }
            }
        }
    }

    private static List<Algorithm> algorithms(ArrayGraph graph, double[] weights, GraphsPlugin hypha) {
        int hub = IntStream.range(0, graph.vertices)
                .boxed()
                .max(Comparator.comparingInt(graph.out()::degree))
                .orElseThrow();
        return List.of(
                new Algorithm(
                        "PageRank",
                        () -> ArrayAlgorithms.pageRank(graph, ITERATIONS, DAMPING),
                        () -> hypha.pageRank(ITERATIONS, DAMPING)),
                new Algorithm("WCC", () -> ArrayAlgorithms.components(graph), hypha::wcc),
                new Algorithm("SSSP", () -> ArrayAlgorithms.distances(graph, weights, hub), () -> hypha.sssp(hub)),
                new Algorithm("BFS", () -> ArrayAlgorithms.depths(graph, hub), () -> hypha.bfs(hub)),
                new Algorithm(
                        "CDLP", () -> ArrayAlgorithms.communities(graph, ITERATIONS), () -> hypha.cdlp(ITERATIONS)),
                new Algorithm("LCC", () -> ArrayAlgorithms.clusteringCoefficients(graph), hypha::lcc));
    }

    /// The best turn counts, as the shortest runs take a few milliseconds.
    private static void compare(String graph, Algorithm algorithm) throws Exception {
        checkSame(algorithm.name, algorithm.arrays.call(), algorithm.hypha.call());
        double arrays = Double.MAX_VALUE;
        double hypha = Double.MAX_VALUE;
        long begun = System.nanoTime();
        for (int turn = 0; turn < TURNS_MIN || System.nanoTime() - begun < EACH.toNanos(); turn++) {
            arrays = Math.min(arrays, Figures.seconds(algorithm.arrays::call));
            hypha = Math.min(hypha, Figures.seconds(algorithm.hypha::call));
        }
        Figures.row(graph, algorithm.name, 1000 * arrays, 1000 * hypha, arrays / hypha);
    }

    /// Compares two arrays of numbers. Sums may differ in their last digits.
    static void checkSame(String what, Object expected, Object actual) {
        Figures.check("the number of results", Array.getLength(expected), Array.getLength(actual));
        for (int vertex = 0; vertex < Array.getLength(expected); vertex++) {
            double right = Array.getDouble(expected, vertex);
            double found = Array.getDouble(actual, vertex);
            if (!(Math.abs(right - found) <= 1e-9 * Math.abs(right)) || Double.isInfinite(right)) {
                Figures.check(what + " of the vertex " + vertex, right, found);
            }
        }
    }
}
