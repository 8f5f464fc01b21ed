package dev.hypha.bench.graphs;

import dev.hypha.bench.support.BenchJvm;
import dev.hypha.bench.support.Figures;
import dev.hypha.bench.support.Size;
import dev.hypha.bench.support.TempFolder;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.graph.GraphCluster;
import dev.hypha.graph.JobResult;
import dev.hypha.graph.JobSpec;
import dev.hypha.graph.JobSpec.Execution;
import dev.hypha.security.Authorizer;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Measures PageRank by two workers in two JVMs, this one and a child, over a Unix socket. An R-MAT graph is compared
/// with one thread over arrays.
///
/// Each job also loads its graph. So each graph runs with few iterations and with many, and the difference gives
/// the time of an iteration. The first job of each graph does not count.
///
/// The arguments are a directory for sockets, then graphs: `rmat-SCALE`, or the common part of the names of the
/// `.v` and `.e` files of LDBC Graphalytics. The system property `hypha.bench.iterations` sets the larger number of
/// iterations.
public final class GraphProcesses {
    private static final int FEW = 10;
    private static final int MANY = Integer.getInteger("hypha.bench.iterations", Size.of(2_000, 20));
    private static final double DAMPING = 0.85;
    private static final int WORKERS = 2;
    private static final int ROUNDS = Size.of(2, 1);

    private final ClusterRuntime runtime;
    private int number;

    private GraphProcesses(ClusterRuntime runtime) {
        this.runtime = runtime;
    }

    /// Runs the comparison, or the other JVM.
    ///
    /// @param args see above
    public static void main(String[] args) throws Exception {
        if (args.length == 0) {
            throw new IllegalArgumentException("give a directory for sockets, and graphs such as rmat-18");
        }
        Path directory = Path.of(args[0]).toAbsolutePath();
        if (args.length == 1) {
            serve(directory);
            return;
        }
        Files.createDirectories(directory);
        try (BenchJvm other = BenchJvm.start(List.of(), GraphProcesses.class, args[0]);
                ClusterRuntime runtime =
                        node("here", directory).peers(other.read().getFirst()).start()) {
            GraphProcesses run = new GraphProcesses(runtime);
            for (String graph : List.of(args).subList(1, args.length)) {
                run.measure(graph, System.out);
            }
        }
    }

    /// Runs a node until the standard input ends, as it does when the other JVM is gone.
    private static void serve(Path directory) throws IOException {
        try (ClusterRuntime there = node("there", directory).start()) {
            BenchJvm.answer(there.endpoint().orElseThrow());
            BenchJvm.awaitEnd();
        }
    }

    private static ClusterRuntimeBuilder node(String name, Path directory) {
        return ClusterRuntime.builder()
                .cluster("bench")
                .node(name)
                .listen(endpoint(name, directory))
                .authorizer(Authorizer.ALLOW_ALL);
    }

    private static String endpoint(String name, Path directory) {
        return "unix:" + directory.resolve(name + ".sock");
    }

    private void measure(String graph, PrintStream out) throws Exception {
        run(graph, FEW);
        long few = Long.MAX_VALUE;
        long many = Long.MAX_VALUE;
        long edges = 0;
        for (int round = 0; round < ROUNDS; round++) {
            long begin = System.nanoTime();
            edges = run(graph, FEW).edges();
            long middle = System.nanoTime();
            run(graph, MANY);
            few = Math.min(few, middle - begin);
            many = Math.min(many, System.nanoTime() - middle);
        }
        double nanos = (double) (many - few) / (MANY - FEW);
        out.printf(
                Locale.ROOT,
                "%s: %,d edges, %.2f ms an iteration, %.0f million edges/s; %.1f s for loading and %d iterations%n",
                graph,
                edges,
                nanos / 1e6,
                edges * 1e3 / nanos,
                few / 1e9,
                FEW);
        if (graph.startsWith("rmat-")) {
            out.printf(Locale.ROOT, "%s: %.2f of the speed of one thread%n", graph, nanosOfOneThread(graph) / nanos);
        }
    }

    private static double nanosOfOneThread(String graph) throws Exception {
        try (TempFolder folder = TempFolder.create()) {
            ArrayGraph arrays = ArrayGraph.read(EdgeFiles.of(graph, folder.path()));
            double best = Double.MAX_VALUE;
            for (int round = 0; round < ROUNDS; round++) {
                best = Math.min(best, Figures.seconds(() -> ArrayAlgorithms.pageRank(arrays, MANY, DAMPING)));
            }
            return best * 1e9 / MANY;
        }
    }

    private JobResult run(String graph, int iterations) throws InterruptedException {
        String name = "ranks-" + number++;
        JobSpec.Builder job = graph.startsWith("rmat-")
                ? JobSpec.named(name)
                        .source(
                                "rmat",
                                Map.of("scale", graph.substring("rmat-".length()), "edge-factor", "16", "seed", "1"))
                : JobSpec.named(name).source("graphalytics", Map.of("path", graph));
        return GraphCluster.submit(
                        runtime,
                        job.algorithm("pagerank", Map.of("iterations", Integer.toString(iterations)))
                                .execution(new Execution(WORKERS, 1, WORKERS, "edge-balanced", Integer.MAX_VALUE, ""))
                                .build())
                .join();
    }
}
