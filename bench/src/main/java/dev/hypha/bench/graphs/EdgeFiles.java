package dev.hypha.bench.graphs;

import dev.hypha.graph.RmatSource;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;

/// Finds the file of a graph that is named on the command line.
final class EdgeFiles {
    private static final String RMAT = "rmat-";
    private static final int EDGE_FACTOR = 16;

    private EdgeFiles() {}

    /// Writes `rmat-SCALE` to a folder; any other name is a file.
    static Path of(String name, Path folder) throws IOException {
        if (!name.startsWith(RMAT)) {
            return Path.of(name);
        }
        Path file = folder.resolve(name);
        try (PrintWriter out = new PrintWriter(Files.newBufferedWriter(file))) {
            new RmatSource(Integer.parseInt(name.substring(RMAT.length())), EDGE_FACTOR, 1)
                    .scanEdges((from, to, _) -> out.print(from + " " + to + "\n"));
        }
        return file;
    }
}
