package dev.hypha.graph.console;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.console.spi.ConsolePart;
import dev.hypha.console.spi.Finding;
import dev.hypha.console.spi.Page;
import dev.hypha.console.spi.Route;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Adds the routes below `/jobs` to a console, and graph jobs to its screen *Jobs*.
public final class GraphConsole implements ConsolePart.Provider {
    /// Called by the `ServiceLoader`.
    public GraphConsole() {}

    @Override
    public ConsolePart open(ClusterRuntime runtime, ConsolePart.Events events) {
        JobWatch watch = new JobWatch(runtime, events);
        return new Part(watch, new JobRoutes(runtime, watch, events).routes());
    }

    private record Part(JobWatch watch, List<Route> routes) implements ConsolePart {
        @Override
        public Optional<Page> jobKind() {
            return Optional.of(Page.of("graphs", "graph", GraphConsole.class));
        }

        @Override
        public List<Finding> findings() {
            return Stream.concat(
                            watch
                                    .stale()
                                    .map(why -> new Finding(
                                            Finding.Severity.UNUSUAL, "The state of jobs is not current", why, "jobs"))
                                    .stream(),
                            watch.jobs().stream().flatMap(job -> JobDiagnosis.finding(job, Instant.now()).stream()))
                    .toList();
        }

        @Override
        public void close() {
            watch.close();
        }
    }
}
