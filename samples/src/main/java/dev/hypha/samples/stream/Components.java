package dev.hypha.samples.stream;

import dev.hypha.graph.ClusterRun;
import dev.hypha.graph.GraphJob;
import dev.hypha.graph.GraphSink;
import dev.hypha.graph.GraphSource;
import dev.hypha.graph.algorithms.ConnectedComponents;
import dev.hypha.local.LocalRuntime;
import dev.hypha.stream.BackgroundFunction;
import dev.hypha.stream.Inputs;
import dev.hypha.stream.Outputs;
import dev.hypha.stream.Result;
import dev.hypha.stream.StreamJob;
import dev.hypha.stream.StreamProgram;
import dev.hypha.stream.Windows;
import dev.hypha.stream.connect.Generator;
import dev.hypha.stream.spi.Sink;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/// A stream feeds a graph: after each minute's edges, a graph job updates the connected components.
///
/// Look at `processInBackground`: the stream reads on and stores checkpoints while the cluster's workers run the graph
/// job. Each known component is one vertex there, so the job only sees the new edges. The labels are state of the
/// stream, so its checkpoints contain them, and a lost worker neither skips nor repeats a window.
public final class Components implements StreamProgram {
    /// Two people have met.
    record Edge(long from, long to, Instant at) {}

    /// For each vertex, the smallest one in its component.
    record Labels(Map<Long, Long> byVertex) {}

    /// The graph after a window.
    record Summary(Instant until, int vertices, int components, long largest) {}

    private final Optional<Path> folder;
    private final int workers;

    /// Without a folder that all nodes share, each graph job runs in the process of a stream worker.
    Components(Optional<Path> folder, int workers) {
        this.folder = folder;
        this.workers = workers;
    }

    @Override
    public void define(Inputs in, Outputs out) {
        in.events("edges", Edge.class)
                .timedBy(Edge::at, Duration.ofSeconds(5))
                .keyBy(String.class, _ -> "graph")
                .window(Windows.tumbling(Duration.ofMinutes(1)))
                .collect("new-edges")
                .keyBy(String.class, Result::key)
                .processInBackground("labels", Labels.class, Summary.class, (window, context) -> {
                    Map<Long, Long> labels =
                            context.state().map(Labels::byVertex).orElseGet(HashMap::new);
                    Map<Long, Long> merged = components(links(labels, window.value()), context);
                    labels.replaceAll((_, label) -> merged.getOrDefault(label, label));
                    context.update(new Labels(labels));
                    Map<Long, Long> sizes = labels.values().stream()
                            .collect(Collectors.groupingBy(label -> label, Collectors.counting()));
                    context.emit(new Summary(
                            window.window().end(), labels.size(), sizes.size(), Collections.max(sizes.values())));
                })
                .to(out.sink("components"));
    }

    private static Links links(Map<Long, Long> labels, List<Edge> edges) {
        return new Links(edges.stream()
                .map(edge -> new Edge(
                        labels.computeIfAbsent(edge.from, self -> self),
                        labels.computeIfAbsent(edge.to, self -> self),
                        edge.at))
                .toList());
    }

    private Map<Long, Long> components(Links links, BackgroundFunction.Context<?, ?, ?> context)
            throws IOException, InterruptedException {
        Map<Long, Long> merged = new ConcurrentHashMap<>();
        if (folder.isPresent()) {
            ClusterRun.of("wcc", Map.of())
                    .workers(workers)
                    .run(
                            context.runtime().orElseThrow(),
                            folder.get(),
                            context.time().toString(),
                            links)
                    .forEach((vertex, label) -> merged.put(vertex, Long.valueOf(label)));
        } else {
            GraphJob.of(links, new ConnectedComponents())
                    .sink(GraphSink.callback((vertex, label) -> merged.put(vertex, (Long) label)))
                    .run();
        }
        return merged;
    }

    private record Links(List<Edge> edges) implements GraphSource {
        @Override
        public boolean directed() {
            return false;
        }

        @Override
        public boolean weighted() {
            return false;
        }

        @Override
        public void scanVertices(GraphSource.VertexConsumer vertices) {
            edges.stream()
                    .flatMapToLong(edge -> LongStream.of(edge.from, edge.to))
                    .distinct()
                    .forEach(vertices::vertex);
        }

        @Override
        public void scanEdges(GraphSource.EdgeConsumer consumer) {
            edges.forEach(edge -> consumer.edge(edge.from, edge.to, 1));
        }
    }

    /// A thousand random meetings a minute, among 10,000 people.
    static Edge meeting(long number) {
        SplittableRandom random = new SplittableRandom(number);
        return new Edge(
                random.nextInt(10_000),
                random.nextInt(10_000),
                Instant.parse("2026-01-01T09:00:00Z").plusMillis(60 * number));
    }

    /// Shows how one giant component forms within ten minutes.
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Sink<Summary> print = _ -> summaries -> summaries.forEach(graph -> System.out.printf(
                Locale.ROOT,
                "until %s: %5d vertices in %4d components, the largest has %4d%n",
                graph.until,
                graph.vertices,
                graph.components,
                graph.largest));
        Path folder = Files.createTempDirectory("components");
        try (LocalRuntime nodes = LocalRuntime.builder().node("one").node("two").start()) {
            StreamJob.of(new Components(Optional.of(folder), 2))
                    .runtime(nodes)
                    .source("edges", Generator.of(Components::meeting).limit(10_000))
                    .sink("components", print)
                    .start()
                    .join();
        }
        Files.delete(folder);
    }
}
