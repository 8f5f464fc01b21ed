package dev.hypha.graph;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.DistributedRuntime;
import dev.hypha.jobs.internal.JobException;
import dev.hypha.spi.StableHash;
import dev.hypha.spi.internal.AtomicFiles;
import dev.hypha.spi.internal.NodeFolder;
import dev.hypha.spi.internal.StoreFiles;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;

/// Runs an algorithm on the cluster's workers for a graph that this process has, such as the edges of a stream's
/// window, and returns its results. The graph and the results pass through a folder that all nodes reach. Immutable.
///
/// ```java
/// GraphSource graph = new RmatSource(10, 16, 1);
/// Map<Long, String> labels = ClusterRun.of("wcc", Map.of()).workers(3).run(runtime, Path.of("/data"), "a", graph);
/// ```
///
/// A run with the same key and graph as one that was interrupted or killed waits for that one's job, instead of
/// starting a second one.
public final class ClusterRun {
    private static final String SUBMISSION = "submission";
    private static final String GRAPH = "graph";

    private final String algorithm;
    private final Map<String, String> parameters;
    private final JobSpec.Execution execution;

    private ClusterRun(String algorithm, Map<String, String> parameters, JobSpec.Execution execution) {
        this.algorithm = algorithm;
        this.parameters = parameters;
        this.execution = execution;
    }

    /// Runs an algorithm on one worker. Its name and parameters are those of a job file.
    public static ClusterRun of(String algorithm, Map<String, String> parameters) {
        return new ClusterRun(algorithm, Map.copyOf(parameters), JobSpec.Execution.of(1));
    }

    /// Sets the number of workers, each on a node of its own.
    public ClusterRun workers(int count) {
        return execution(JobSpec.Execution.of(count));
    }

    /// Sets how the job is distributed.
    public ClusterRun execution(JobSpec.Execution how) {
        return new ClusterRun(algorithm, parameters, how);
    }

    /// Runs the job, and deletes its files.
    ///
    /// @param key tells this run from others with the same graph that use the folder at the same time
    /// @return the value of each vertex, as [FileSink] writes it
    /// @throws IOException if the folder cannot be used, or the job was lost with its master; try again
    /// @throws GraphException if the job fails
    /// @throws InterruptedException if interrupted while waiting; the job continues
    public Map<Long, String> run(DistributedRuntime runtime, Path folder, String key, GraphSource graph)
            throws IOException, InterruptedException {
        Path own = store(folder.toAbsolutePath(), key, graph);
        JobSpec spec = JobSpec.named(String.valueOf(own.getFileName()))
                .source("graphalytics", Map.of("path", own.resolve(GRAPH).toString()))
                .schema(new JobSpec.Schema(graph.directed(), graph.weighted()))
                .algorithm(algorithm, parameters)
                .files(own.resolve("results"))
                .execution(execution)
                .build();
        try {
            // The key of the submission is new with each folder, so no job is joined whose results were deleted.
            JobResult result = GraphCluster.submit(runtime, spec, Files.readString(own.resolve(SUBMISSION)))
                    .join();
            Map<Long, String> values = read(own.resolve("results"), result.vertices());
            delete(own);
            return values;
        } catch (GraphException e) {
            if (e.kind() == GraphException.Kind.MASTER) {
                throw new IOException(e.getMessage(), e);
            }
            // Without the folder, another run for the same key has finished first.
            boolean mayPass = (e.kind() == GraphException.Kind.JOB && !JobException.isDenial(e)) || !Files.exists(own);
            delete(own);
            if (mayPass) {
                throw new IOException(e.getMessage(), e);
            }
            throw e;
        }
    }

    /// Writes the graph to a folder that is named after the run, unless that exists.
    private Path store(Path folder, String key, GraphSource graph) throws IOException {
        Path draft = StoreFiles.createFolderWithin(folder.resolve("." + UUID.randomUUID()));
        try {
            long hash = StableHash.of(key + " " + algorithm + new TreeMap<>(parameters) + execution + graph.directed())
                    + write(graph, draft);
            Files.writeString(draft.resolve(SUBMISSION), UUID.randomUUID().toString());
            Path own = folder.resolve("run-" + HexFormat.of().toHexDigits(hash));
            try {
                AtomicFiles.rename(draft, own);
            } catch (FileSystemException e) {
                if (!Files.isDirectory(own)) {
                    throw e;
                }
            }
            return own;
        } finally {
            NodeFolder.deleteTree(draft);
        }
    }

    /// Returns a hash that does not depend on the order of vertices and edges.
    private static long write(GraphSource graph, Path folder) throws IOException {
        Set<Long> vertices = new HashSet<>();
        try (HashedLines edgeLines = new HashedLines(folder.resolve(GRAPH + ".e"));
                HashedLines vertexLines = new HashedLines(folder.resolve(GRAPH + ".v"))) {
            graph.scanEdges((source, target, weight) -> {
                vertices.add(source);
                vertices.add(target);
                edgeLines.add(source + " " + target + (graph.weighted() ? " " + weight : ""));
            });
            if (!graph.edgesNameVertices()) {
                graph.scanVertices(vertices::add);
            }
            vertices.forEach(vertex -> vertexLines.add(vertex.toString()));
            return edgeLines.hash + vertexLines.hash;
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static Map<Long, String> read(Path results, long vertices) throws IOException {
        Map<Long, String> values = new HashMap<>();
        try (DirectoryStream<Path> parts = Files.newDirectoryStream(results, "part-*")) {
            for (Path part : parts) {
                for (String line : Files.readAllLines(part)) {
                    int space = line.indexOf(' ');
                    values.put(Long.parseLong(line, 0, space, 10), line.substring(space + 1));
                }
            }
        }
        if (values.size() != vertices) {
            throw new IOException(results + " has the results of " + values.size() + " of " + vertices
                    + " vertices; all nodes must share this folder");
        }
        return values;
    }

    /// Renames the folder first, so that no run finds a part of it.
    private static void delete(Path own) throws IOException {
        try {
            Path hidden = own.resolveSibling("." + UUID.randomUUID());
            AtomicFiles.rename(own, hidden);
            NodeFolder.deleteTree(hidden);
        } catch (NoSuchFileException e) {
            // Another run for the same key has deleted it.
        }
    }

    private static final class HashedLines implements Closeable {
        private final Writer out;
        private long hash;

        HashedLines(Path file) throws IOException {
            out = Files.newBufferedWriter(file, UTF_8);
        }

        void add(String line) {
            hash += new SplittableRandom(StableHash.of(line)).nextLong(); // sums of similar hashes would collide
            try {
                out.append(line).append('\n');
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void close() throws IOException {
            out.close();
        }
    }
}
