package dev.hypha.stream;

import static dev.hypha.stream.ViewColumns.AT;
import static dev.hypha.stream.ViewColumns.USER;

import dev.hypha.stream.internal.simulation.MemorySink;
import dev.hypha.stream.internal.simulation.MemorySource;
import dev.hypha.stream.spi.Sink;
import dev.hypha.stream.spi.Source;
import dev.hypha.stream.spi.StreamExtension;
import dev.hypha.text.Options;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/// The parts that the job files of tests name. All nodes are in one JVM, and share the lists.
public final class TestParts implements StreamExtension {
    static final Map<String, MemorySource> SOURCES = new ConcurrentHashMap<>();
    static final Map<String, MemorySink> SINKS = new ConcurrentHashMap<>();
    /// With `holds-worker`, a worker that reads an event waits while a test has this monitor.
    static final Object HOLD = new Object();

    @Override
    public Map<String, Function<Options, StreamProgram>> programs() {
        return Map.of("count", options -> {
            String state = options.text("state", "n");
            options.value("held-by").ifPresent(probe -> SlowCheckTest.hold(probe.toString()));
            if (options.flag("holds-worker", false)) {
                return (in, out) -> in.events("in", View.class)
                        .timedBy(AT, Duration.ZERO)
                        .filter(TestParts::passes)
                        .keyBy(USER)
                        .window(Windows.tumbling(Duration.ofSeconds(2)))
                        .count(state)
                        .to(out.sink("out"));
            }
            return (in, out) -> in.events("in", View.class)
                    .neverLeftOut()
                    .timedBy(AT, Duration.ZERO)
                    .keyBy(USER)
                    .window(Windows.tumbling(Duration.ofSeconds(2)))
                    .count(state)
                    .to(out.sink("out"));
        });
    }

    @Override
    public Map<String, Function<Options, Source<?>>> sources() {
        return Map.of(
                "list", options -> SOURCES.computeIfAbsent(options.text("id"), _ -> new MemorySource(new Random(1))));
    }

    @Override
    public Map<String, Function<Options, Sink<?>>> sinks() {
        return Map.of("list", options -> SINKS.computeIfAbsent(options.text("id"), _ -> new MemorySink()));
    }

    private static boolean passes(View view) {
        synchronized (HOLD) {
            return view.user() >= 0;
        }
    }

    static String job(Path folder) {
        return """
                name: views
                program: {name: count, state: n}
                delivery: exactly-once
                sources:
                  in: {type: list, id: '%1$s'}
                sinks:
                  out: {type: list, id: '%1$s'}
                execution: {workers: 2, workers-per-node: 1}
                checkpoint: {every: 100ms, store: file, path: '%1$s'}
                """.formatted(folder);
    }
}
