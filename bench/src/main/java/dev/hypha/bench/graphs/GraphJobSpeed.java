package dev.hypha.bench.graphs;

import dev.hypha.bench.support.Figures;
import dev.hypha.bench.support.Size;
import dev.hypha.bench.support.TempFolder;
import dev.hypha.graph.EdgeListSource;
import dev.hypha.graph.FileSink;
import dev.hypha.graph.GraphJob;
import dev.hypha.graph.algorithms.PageRank;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// Compares a whole job with one thread and a hand-written parser: both read a text file, compute PageRank, and write
/// the ranks.
public final class GraphJobSpeed {
    private static final int ITERATIONS = 10;
    private static final double DAMPING = 0.85;

    private GraphJobSpeed() {}

    /// Prints a table.
    ///
    /// @param arguments files with two ids in each line, or `rmat-SCALE`; by default one of 16 million edges
    public static void main(String[] arguments) throws Exception {
        Figures.header("graph", "one thread, s", "two workers, s", "time / one thread");
        for (String name : arguments.length > 0 ? List.of(arguments) : List.of(Size.isTiny() ? "rmat-8" : "rmat-20")) {
            try (TempFolder folder = TempFolder.create()) {
                compare(EdgeFiles.of(name, folder.path()));
            }
        }
    }

    private static void compare(Path edges) throws Exception {
        double arrays = Double.MAX_VALUE;
        double hypha = Double.MAX_VALUE;
        for (int turn = 0; turn < Size.of(3, 1); turn++) {
            try (TempFolder expected = TempFolder.create();
                    TempFolder actual = TempFolder.create()) {
                arrays = Math.min(arrays, Figures.seconds(() -> byOneThread(edges, expected.path())));
                hypha = Math.min(
                        hypha,
                        Figures.seconds(() -> GraphJob.of(EdgeListSource.of(edges), new PageRank(DAMPING, ITERATIONS))
                                .workers(2)
                                .sink(FileSink.into(actual.path()))
                                .run()));
                GraphSpeed.checkSame("the rank", ranks(expected.path()), ranks(actual.path()));
            }
        }
        Figures.row(edges.getFileName(), arrays, hypha, hypha / arrays);
    }

    private static void byOneThread(Path edges, Path output) throws IOException {
        ArrayGraph graph = ArrayGraph.read(edges);
        double[] ranks = ArrayAlgorithms.pageRank(graph, ITERATIONS, DAMPING);
        try (Writer out = Files.newBufferedWriter(output.resolve("part-0"))) {
            for (int vertex = 0; vertex < ranks.length; vertex++) {
                out.write(graph.ids[vertex] + " " + ranks[vertex] + "\n");
            }
        }
    }

    /// In the order of their ids.
    private static double[] ranks(Path folder) throws IOException {
        SortedMap<Long, Double> ranks = new TreeMap<>();
        try (DirectoryStream<Path> parts = Files.newDirectoryStream(folder, "part-*")) {
            for (Path part : parts) {
                for (String line : Files.readAllLines(part)) {
                    int blank = line.indexOf(' ');
                    ranks.put(Long.valueOf(line.substring(0, blank)), Double.valueOf(line.substring(blank + 1)));
                }
            }
        }
        return ranks.values().stream().mapToDouble(Double::doubleValue).toArray();
    }
}
