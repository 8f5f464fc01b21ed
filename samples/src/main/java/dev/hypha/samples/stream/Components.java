package dev.hypha.samples.stream;

import dev.hypha.graph.GraphJob;
import dev.hypha.graph.GraphSink;
import dev.hypha.graph.GraphSource;
import dev.hypha.graph.algorithms.ConnectedComponents;
import dev.hypha.stream.Inputs;
import dev.hypha.stream.Outputs;
import dev.hypha.stream.Result;
import dev.hypha.stream.StreamJob;
import dev.hypha.stream.StreamProgram;
import dev.hypha.stream.Windows;
import dev.hypha.stream.connect.Generator;
import dev.hypha.stream.spi.Sink;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/// A stream feeds a graph: after each minute's edges, a graph job updates the connected components.
///
/// Look at [#update]. Each known component is one vertex there, so the job only sees the new edges. The labels are
/// state of the stream, so its checkpoints contain them, and a lost worker neither skips nor repeats a window.
public final class Components implements StreamProgram {
    /// Two people have met.
    record Edge(long from, long to, Instant at) {}

    /// For each vertex, the smallest one in its component.
    record Labels(Map<Long, Long> byVertex) {}

    /// The graph after a window.
    record Summary(Instant until, int vertices, int components, long largest) {}

    Components() {}

    @Override
    public void define(Inputs in, Outputs out) {
        in.events("edges", Edge.class)
                .timedBy(Edge::at, Duration.ofSeconds(5))
                .keyBy(String.class, _ -> "graph")
                .window(Windows.tumbling(Duration.ofMinutes(1)))
                .collect("new-edges")
                .keyBy(String.class, Result::key)
                .process("labels", Labels.class, Summary.class, (window, context) -> {
                    Map<Long, Long> labels =
                            context.state().map(Labels::byVertex).orElseGet(HashMap::new);
                    update(labels, window.value());
                    context.update(new Labels(labels));
                    Map<Long, Long> sizes = labels.values().stream()
                            .collect(Collectors.groupingBy(label -> label, Collectors.counting()));
                    context.emit(new Summary(
                            window.window().end(), labels.size(), sizes.size(), Collections.max(sizes.values())));
                })
                .to(out.sink("components"));
    }

    private static void update(Map<Long, Long> labels, List<Edge> edges) {
        List<Edge> links = edges.stream()
                .map(edge -> new Edge(
                        labels.computeIfAbsent(edge.from, self -> self),
                        labels.computeIfAbsent(edge.to, self -> self),
                        edge.at))
                .toList();
        Map<Long, Long> merged = new ConcurrentHashMap<>();
        try {
            GraphJob.of(new Links(links), new ConnectedComponents())
                    .sink(GraphSink.callback((vertex, label) -> merged.put(vertex, (Long) label)))
                    .run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the worker is stopping", e);
        }
        labels.replaceAll((_, label) -> merged.getOrDefault(label, label));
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
    public static void main(String[] arguments) throws InterruptedException {
        Sink<Summary> print = _ -> summaries -> summaries.forEach(graph -> System.out.printf(
                Locale.ROOT,
                "until %s: %5d vertices in %4d components, the largest has %4d%n",
                graph.until,
                graph.vertices,
                graph.components,
                graph.largest));
        StreamJob.of(new Components())
                .source("edges", Generator.of(Components::meeting).limit(10_000))
                .sink("components", print)
                .start()
                .join();
    }
}
