package dev.hypha.sql.console;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.console.spi.ConsolePart;
import dev.hypha.console.spi.Page;
import dev.hypha.console.spi.Route;
import java.util.List;
import java.util.Optional;

/// Adds SQL to every console that has this artifact.
public final class SqlConsole implements ConsolePart.Provider {
    /// For [java.util.ServiceLoader].
    public SqlConsole() {}

    @Override
    public ConsolePart open(ClusterRuntime runtime, ConsolePart.Events events) {
        return new Part(new SqlRoutes(runtime).routes());
    }

    private record Part(List<Route> routes) implements ConsolePart {
        @Override
        public Optional<Page> page() {
            return Optional.of(Page.of("sql", "SQL", SqlConsole.class));
        }

        @Override
        public Page.Group pageGroup() {
            return Page.Group.CLUSTER;
        }
    }
}
