package dev.hypha.stream.console;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.console.spi.ConsolePart;
import dev.hypha.console.spi.Finding;
import dev.hypha.console.spi.Page;
import dev.hypha.console.spi.Route;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Adds the routes below `/streams` to a console, and streams to its screen *Jobs*.
public final class StreamConsole implements ConsolePart.Provider {
    /// Called by the `ServiceLoader`.
    public StreamConsole() {}

    @Override
    public ConsolePart open(ClusterRuntime runtime, ConsolePart.Events events) {
        StreamWatch watch = new StreamWatch(runtime, events);
        return new Part(watch, new StreamRoutes(runtime, watch, events).routes());
    }

    private record Part(StreamWatch watch, List<Route> routes) implements ConsolePart {
        @Override
        public Optional<Page> jobKind() {
            return Optional.of(Page.of("streams", "stream", StreamConsole.class));
        }

        @Override
        public List<Finding> findings() {
            List<Finding> all = new ArrayList<>();
            watch.stale()
                    .ifPresent(why -> all.add(
                            new Finding(Finding.Severity.UNUSUAL, "The state of streams is not current", why, "jobs")));
            watch.streams().forEach(stream -> stream.finding(Instant.now()).ifPresent(all::add));
            return all;
        }

        @Override
        public void close() {
            watch.close();
        }
    }
}
