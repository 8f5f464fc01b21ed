package dev.hypha.ledger.console;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.console.spi.ConsolePart;
import dev.hypha.console.spi.Page;
import dev.hypha.console.spi.Route;
import java.util.List;
import java.util.Optional;

/// Adds ledgers to every console that has this artifact.
public final class LedgerConsole implements ConsolePart.Provider {
    /// For [java.util.ServiceLoader].
    public LedgerConsole() {}

    @Override
    public ConsolePart open(ClusterRuntime runtime, ConsolePart.Events events) {
        return new Part(List.of(new LedgerRoute(runtime).route()));
    }

    private record Part(List<Route> routes) implements ConsolePart {
        @Override
        public Optional<Page> page() {
            return Optional.of(Page.of("ledgers", "Ledgers", LedgerConsole.class));
        }

        @Override
        public Page.Group pageGroup() {
            return Page.Group.CLUSTER;
        }
    }
}
