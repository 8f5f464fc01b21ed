package dev.hypha.bench.graphs;

import dev.hypha.bench.support.Figures;
import dev.hypha.bench.support.Size;
import dev.hypha.bench.support.TempFolder;
import dev.hypha.graph.EdgeListSource;
import dev.hypha.graph.FileSink;
import dev.hypha.graph.GraphJob;
import dev.hypha.graph.GraphSource;
import dev.hypha.graph.RmatSource;
import dev.hypha.graph.algorithms.PageRank;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;

/// Compares a whole job over text ids of 20 bytes with the same job over numbers.
public final class TextIdSpeed {
    private static final int ITERATIONS = 10;
    private static final int EDGE_FACTOR = 16;

    private TextIdSpeed() {}

    /// Prints a table.
    ///
    /// @param arguments the scale of an R-MAT graph, if not 20
    /// @throws Exception if a job fails
    public static void main(String[] arguments) throws Exception {
        int scale = arguments.length > 0 ? Integer.parseInt(arguments[0]) : Size.of(20, 8);
        Figures.header("graph", "numbers, s", "texts, s", "texts / numbers");
        try (TempFolder folder = TempFolder.create()) {
            GraphSource numbers = EdgeListSource.of(EdgeFiles.of("rmat-" + scale, folder.path()));
            GraphSource texts =
                    EdgeListSource.of(writeTexts(scale, folder.path())).withTextIds();
            double ofNumbers = Double.MAX_VALUE;
            double ofTexts = Double.MAX_VALUE;
            for (int turn = 0; turn < Size.of(3, 1); turn++) {
                ofNumbers = Math.min(ofNumbers, seconds(numbers));
                ofTexts = Math.min(ofTexts, seconds(texts));
            }
            Figures.row("rmat-" + scale, ofNumbers, ofTexts, ofTexts / ofNumbers);
        }
    }

    private static Path writeTexts(int scale, Path folder) throws IOException {
        Path file = folder.resolve("texts");
        try (PrintWriter out = new PrintWriter(Files.newBufferedWriter(file))) {
            out.print("from,to\n");
            new RmatSource(scale, EDGE_FACTOR, 1)
                    .scanEdges((from, to, _) -> out.print(text(from) + "," + text(to) + "\n"));
        }
        return file;
    }

    /// An odd factor keeps ids distinct, and gives them another order.
    private static String text(long id) {
        return "acc-" + HexFormat.of().toHexDigits(id * 0x9E3779B97F4A7C15L);
    }

    private static double seconds(GraphSource graph) throws Exception {
        try (TempFolder ranks = TempFolder.create()) {
            return Figures.seconds(() -> GraphJob.of(graph, new PageRank(0.85, ITERATIONS))
                    .workers(2)
                    .sink(FileSink.into(ranks.path()))
                    .run());
        }
    }
}
