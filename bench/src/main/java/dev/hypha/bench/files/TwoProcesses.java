package dev.hypha.bench.files;

import dev.hypha.bench.support.BenchJvm;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.stream.StreamCluster;
import dev.hypha.stream.StreamProgram;
import dev.hypha.stream.StreamSpec;
import dev.hypha.stream.spi.StreamExtension;
import dev.hypha.text.Options;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The queries as jobs of a cluster whose two workers are in two JVMs, over TCP. They deliver exactly once, with a
/// checkpoint each second.
public final class TwoProcesses implements FileEngine, StreamExtension {
    private @Nullable ClusterRuntime here;

    /// Starts nothing yet.
    public TwoProcesses() {}

    @Override
    public String name() {
        return "Hypha in two JVMs";
    }

    @Override
    public boolean runs(Query query) {
        return query != Query.COUNT_ONE_FILE;
    }

    @Override
    public Map<String, Function<Options, StreamProgram>> programs() {
        return Map.of(
                "access-logs",
                options -> HyphaEngine.program(
                        Query.valueOf(options.text("query")),
                        Path.of(options.text("input")),
                        Path.of(options.text("output"))));
    }

    @Override
    public void run(Query query, Path input, Path output) throws IOException, InterruptedException {
        StreamSpec spec = StreamSpec.parse(
                """
                name: %s
                program: {name: access-logs, query: %s, input: '%s', output: '%s'}
                execution: {workers: 2}
                delivery: exactly-once
                checkpoint: {every: 1s, store: file, path: '%s'}
                """.formatted(output.getFileName(), query, input, output, output.resolveSibling("checkpoints")));
        var _ = StreamCluster.submit(nodes(), spec).join();
    }

    /// The other JVM ends with this one.
    private ClusterRuntime nodes() throws IOException, InterruptedException {
        if (here == null) {
            BenchJvm there = BenchJvm.start(List.of(), TwoProcesses.class);
            here = node("here").peers(there.read().getFirst()).start();
        }
        return here;
    }

    private static ClusterRuntimeBuilder node(String name) {
        return ClusterRuntime.builder()
                .cluster("bench")
                .node(name)
                .listen("tcp://127.0.0.1:0")
                .resource("stream-slots", 1);
    }

    static void main() throws IOException {
        BenchJvm.answer(node("there").start().endpoint().orElseThrow());
        BenchJvm.awaitEnd();
        System.exit(0);
    }
}
