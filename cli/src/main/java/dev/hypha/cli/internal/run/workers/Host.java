package dev.hypha.cli.internal.run.workers;

import dev.hypha.cli.internal.run.program.Program;
import dev.hypha.transport.Endpoint;
import java.io.IOException;

/// A place for one worker process.
public interface Host {
    /// The name of its worker.
    String name();

    /// Begins what needs no program, while that is still being read. Failures show in [#start].
    default void connect() {}

    /// Starts a `WorkerMain`, which then waits for its assignment.
    ///
    /// @throws dev.hypha.cli.internal.run.report.LaunchException with the cause and the remedy
    Started start(Program program) throws IOException, InterruptedException;

    /// A worker that waits for its assignment.
    ///
    /// @param process its input is the worker's, and its output has the worker's two streams
    /// @param listen where the worker is to listen
    /// @param address the one at which this machine reaches the host
    record Started(Process process, Endpoint.Tcp listen, String address) {}
}
