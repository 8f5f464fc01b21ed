package dev.hypha.alerts.console;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.console.spi.ConsolePart;
import dev.hypha.console.spi.Finding;
import dev.hypha.console.spi.KeyedFinding;
import dev.hypha.console.spi.Page;
import dev.hypha.console.spi.Route;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Adds alerts to a console: it watches the cluster, sends what is worth reading, and has the screen *Alerts*.
///
/// ```java
/// AlertSettings settings = AlertSettings.load(Path.of("alerts.yaml")).orInFolder(Path.of("alerts"));
/// Console console = Console.builder(runtime).part(new AlertsConsole(settings)).start();
/// ```
///
/// Unlike other parts it is not found on the class path, because it asks the nodes and writes to a store.
public final class AlertsConsole implements ConsolePart.Provider {
    private final AlertSettings settings;

    /// Describes the part.
    ///
    /// @param settings its rules, receivers and store
    public AlertsConsole(AlertSettings settings) {
        this.settings = settings;
    }

    @Override
    public ConsolePart open(ClusterRuntime runtime, ConsolePart.Events events) {
        AlertService service = new AlertService(runtime, settings, events);
        return new Part(service, new AlertRoutes(service, events).routes());
    }

    private record Part(AlertService service, List<Route> routes) implements ConsolePart {
        @Override
        public Optional<Page> page() {
            return Optional.of(Page.of("alerts", "Alerts", AlertsConsole.class));
        }

        @Override
        public Page.Group pageGroup() {
            return Page.Group.CLUSTER;
        }

        @Override
        public void observe(Supplier<List<KeyedFinding>> all) {
            service.start(all);
        }

        @Override
        public List<Finding> findings() {
            return service.problems().stream()
                    .map(problem -> new Finding(Finding.Severity.UNUSUAL, "Alerts may be lost", problem, "alerts"))
                    .toList();
        }

        @Override
        public void close() {
            service.close();
        }
    }
}
