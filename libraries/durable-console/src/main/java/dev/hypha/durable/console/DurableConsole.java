package dev.hypha.durable.console;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.console.spi.ConsolePart;
import dev.hypha.console.spi.Finding;
import dev.hypha.console.spi.Page;
import dev.hypha.console.spi.Route;
import dev.hypha.durable.CallState;
import dev.hypha.durable.Durable;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.DurableOperator;
import dev.hypha.spi.internal.BackgroundLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Adds durable calls to every console that has this artifact.
public final class DurableConsole implements ConsolePart.Provider {
    /// For [java.util.ServiceLoader].
    public DurableConsole() {}

    @Override
    public ConsolePart open(ClusterRuntime runtime, ConsolePart.Events events) {
        DurableOperator operator = Durable.of(runtime).operator();
        BlockedCalls blocked = new BlockedCalls(operator);
        DurableRoutes calls = new DurableRoutes(operator, events, blocked);
        return new Part(
                operator,
                blocked,
                Stream.of(calls.routes(), new SearchRoutes(calls).routes(), new ScheduleRoutes(calls).routes())
                        .flatMap(List::stream)
                        .toList());
    }

    private static final class Part implements ConsolePart {
        private static final Duration PERIOD = Duration.ofSeconds(3);
        private static final Duration PERIOD_WITHOUT_STORE = Duration.ofSeconds(30);
        private static final Duration LONG_WAIT = Duration.ofMinutes(1);

        private final BlockedCalls blocked;
        private final List<Route> routes;
        private final BackgroundLoop watcher;
        private boolean hadStore;
        private volatile List<Finding> findings = List.of();

        Part(DurableOperator operator, BlockedCalls blocked, List<Route> routes) {
            this.blocked = blocked;
            this.routes = routes;
            this.watcher = new BackgroundLoop("console-durable", () -> look(operator)).startAfter(PERIOD);
        }

        private Duration look(DurableOperator operator) throws InterruptedException {
            try {
                DurableOperator.Counts counts = operator.counts();
                blocked.look(counts);
                findings = findingsOf(
                        counts, operator.paused(), operator.pausedSchedules().keySet());
                hadStore = true;
            } catch (DurableException e) {
                // Workers that are down or deny the request say nothing about a store.
                findings = hadStore || (e.kind() == DurableException.Kind.UNUSABLE && !DurableRoutes.meansNoStore(e))
                        ? List.of(new Finding(
                                Finding.Severity.FAILING,
                                "The store of durable calls cannot be used",
                                String.valueOf(e.getMessage()),
                                "durable"))
                        : List.of();
            }
            return hadStore ? PERIOD : PERIOD_WITHOUT_STORE;
        }

        private List<Finding> findingsOf(
                DurableOperator.Counts counts, List<String> paused, Set<String> pausedSchedules) {
            List<Finding> found = new ArrayList<>();
            long failed = counts.calls().getOrDefault(CallState.FAILED, 0L);
            if (failed > 0) {
                found.add(new Finding(
                        Finding.Severity.FAILING,
                        Finding.text(failed, "durable call") + " failed",
                        "A failed call stays until it is run again, cancelled or deleted.",
                        "durable?state=failed"));
            }
            blocked.finding().ifPresent(found::add);
            if (!paused.isEmpty()) {
                found.add(new Finding(
                        Finding.Severity.UNUSUAL,
                        "Durable calls are paused",
                        "No worker starts "
                                + (paused.contains(DurableOperator.ALL_FUNCTIONS) ? "any" : String.join(", ", paused))
                                + ".",
                        "durable"));
            } else if (counts.oldestDue().compareTo(LONG_WAIT) > 0) {
                found.add(new Finding(
                        Finding.Severity.UNUSUAL,
                        "Durable calls wait for a worker",
                        "The oldest has been due for " + Finding.text(counts.oldestDue()) + ".",
                        "durable?state=queued"));
            }
            if (!pausedSchedules.isEmpty()) {
                found.add(new Finding(
                        Finding.Severity.UNUSUAL,
                        Finding.text(pausedSchedules.size(), "schedule") + " paused",
                        "The occurrences of " + String.join(", ", pausedSchedules) + " are skipped.",
                        "durable"));
            }
            return found;
        }

        @Override
        public List<Route> routes() {
            return routes;
        }

        @Override
        public Optional<Page> page() {
            return Optional.of(Page.of("durable", "Durable calls", DurableConsole.class));
        }

        @Override
        public List<Finding> findings() {
            return findings;
        }

        @Override
        public void close() {
            watcher.close();
        }
    }
}
