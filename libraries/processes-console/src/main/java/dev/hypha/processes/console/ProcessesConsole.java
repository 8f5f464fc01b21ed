package dev.hypha.processes.console;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.console.spi.ConsolePart;
import dev.hypha.console.spi.Page;
import dev.hypha.console.spi.Route;
import dev.hypha.console.spi.User;
import dev.hypha.processes.internal.node.ProcessReport;
import dev.hypha.processes.internal.node.ProcessReports;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Adds the child JVMs of functions to every console that has this artifact.
public final class ProcessesConsole implements ConsolePart.Provider {
    /// For [java.util.ServiceLoader].
    public ProcessesConsole() {}

    @Override
    public ConsolePart open(ClusterRuntime runtime, ConsolePart.Events events) {
        return new Part(runtime);
    }

    /// Both maps are by the names of workers.
    record ProcessList(Map<String, ProcessReport> nodes, Map<String, String> missing) {}

    private record Part(ClusterRuntime runtime) implements ConsolePart {
        @Override
        public List<Route> routes() {
            return List.of(Route.get(
                            "/processes",
                            "Lists the child JVMs of functions, their memory, and why the latest have ended.")
                    .answers(ProcessList.class, request -> list(request.user())));
        }

        private ProcessList list(User user) throws InterruptedException {
            ProcessReports reports = ProcessReports.ask(runtime, user::mayRead);
            ProcessList list = new ProcessList(new TreeMap<>(), new TreeMap<>());
            reports.answered().forEach((node, report) -> list.nodes.put(node.name(), report));
            reports.missing().forEach((node, why) -> list.missing.put(node.name(), why));
            return list;
        }

        @Override
        public Optional<Page> page() {
            return Optional.of(Page.of("processes", "Processes", ProcessesConsole.class));
        }

        @Override
        public Page.Group pageGroup() {
            return Page.Group.CLUSTER;
        }
    }
}
