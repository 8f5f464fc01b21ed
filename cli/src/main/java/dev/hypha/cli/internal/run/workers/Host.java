package dev.hypha.cli.internal.run.workers;

import dev.hypha.cli.internal.run.description.RunDescription;
import dev.hypha.transport.Endpoint;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// A place for one worker process.
public interface Host {
    /// The name of its worker.
    String name();

    /// Begins what needs no program, while that is still being read. Failures show in [#start].
    default void connect() {}

    /// Starts a `WorkerMain`, which then waits for its assignment. A scheduler may let this wait for any time.
    ///
    /// @param grace how long the worker outlives a broken carrier
    /// @throws dev.hypha.cli.internal.run.report.LaunchException with the cause and the remedy
    Started start(RunDescription run, Duration grace) throws IOException, InterruptedException;

    /// Asks the scheduler why the last worker has ended.
    ///
    /// @param carrierErrors the last lines of its carrier
    default Optional<MachineEnd> whyEnded(List<String> carrierErrors) throws InterruptedException {
        return Optional.empty();
    }

    /// Gives back the machine of a worker that has left.
    default void release() throws InterruptedException {}

    /// A worker that waits for its assignment.
    sealed interface Started {
        Addresses addresses();
    }

    /// A child of this JVM.
    record Child(Process process, Addresses addresses) implements Started {}

    /// A worker behind a keeper.
    ///
    /// @param roundTrip that of the carrier
    /// @param wayBack empty if the worker ends with this carrier
    record Kept(Carrier carrier, Addresses addresses, Duration roundTrip, Optional<WayBack> wayBack)
            implements Started {}

    /// Where a worker will be.
    ///
    /// @param listen where it is to listen
    /// @param inner the address of its host in the host's own network
    /// @param outer the one at which this machine would reach the host, which differs behind NAT
    record Addresses(Endpoint.Tcp listen, String inner, String outer) {}

    /// How a keeper is reached after its carrier has broken.
    interface WayBack {
        /// Starts a `RelayMain` on the host.
        ///
        /// @param keeper its address, as it has given it
        /// @return empty if the host is known to be gone
        /// @throws dev.hypha.cli.internal.run.report.LaunchException if the host cannot be used now
        Optional<Carrier> to(String keeper) throws IOException, InterruptedException;
    }
}
