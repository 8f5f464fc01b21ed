package dev.hypha.cli.internal.run.hosts;

import dev.hypha.cli.internal.run.report.Messages;
import dev.hypha.cli.internal.run.workers.Host;
import dev.hypha.cli.internal.run.workers.WorkerSize;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// What all hosts of a run have in common.
///
/// @param port the workers'; 0 for any free one
/// @param workdir their folder; empty for that of the login
/// @param size what the user has asked for
/// @param grace how long they wait for a broken connection
public record HostSetup(
        int port, Optional<String> workdir, WorkerSize size, Duration grace, Shipment shipment, Messages messages) {
    /// Describes the hosts, and does not connect yet.
    public List<Host> on(List<? extends Machine> machines) {
        return machines.stream().<Host>map(each -> new ShellHost(each, this)).toList();
    }
}
