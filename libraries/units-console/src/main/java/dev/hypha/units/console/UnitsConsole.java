package dev.hypha.units.console;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.console.spi.ConsolePart;
import dev.hypha.console.spi.Page;
import dev.hypha.console.spi.Route;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Adds units, WebAssembly and shared values to every console that has this artifact.
public final class UnitsConsole implements ConsolePart.Provider {
    /// For [java.util.ServiceLoader].
    public UnitsConsole() {}

    @Override
    public ConsolePart open(ClusterRuntime runtime, ConsolePart.Events events) {
        return new Part(Stream.concat(new UnitRoutes(runtime).routes(), Stream.of(new WasmRoute(runtime).route()))
                .toList());
    }

    private record Part(List<Route> routes) implements ConsolePart {
        @Override
        public Optional<Page> page() {
            return Optional.of(Page.of("units", "Code and values", UnitsConsole.class));
        }

        @Override
        public Page.Group pageGroup() {
            return Page.Group.CLUSTER;
        }
    }
}
