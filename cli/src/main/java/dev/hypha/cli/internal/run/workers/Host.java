package dev.hypha.cli.internal.run.workers;

import dev.hypha.cli.internal.run.description.RunDescription;
import dev.hypha.transport.Endpoint;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/// A place for one worker process.
public interface Host {
    /// The name of its worker.
    String name();

    /// Begins what needs no program, while that is still being read. Failures show in [#start].
    default void connect() {}

    /// Starts a `WorkerMain`, which then waits for its assignment.
    ///
    /// @param grace how long the worker outlives a broken carrier
    /// @throws dev.hypha.cli.internal.run.report.LaunchException with the cause and the remedy
    Started start(RunDescription run, Duration grace) throws IOException, InterruptedException;

    /// A worker that waits for its assignment.
    ///
    /// @param carrier leads to the worker's streams, or to those of its keeper
    /// @param listen where the worker is to listen
    /// @param address the one at which this machine reaches the host
    /// @param wayBack present if the worker has a keeper
    record Started(Carrier carrier, Endpoint.Tcp listen, String address, Optional<WayBack> wayBack) {}

    /// How a keeper is reached after its carrier has broken.
    interface WayBack {
        /// Starts a `RelayMain` on the host.
        ///
        /// @param keeper its address, as it has given it
        /// @throws dev.hypha.cli.internal.run.report.LaunchException if the host cannot be used now
        Carrier to(String keeper) throws IOException, InterruptedException;
    }
}
