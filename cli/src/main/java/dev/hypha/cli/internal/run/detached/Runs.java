package dev.hypha.cli.internal.run.detached;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The detached runs of one user on one machine. Used by one thread.
///
/// Its methods throw a `LaunchException` with the cause and the remedy, also for an unknown name.
public interface Runs extends AutoCloseable {
    /// Makes the jars of a launch available on that machine, and returns the launch with their paths there.
    Launch receive(Launch launch) throws IOException, InterruptedException;

    /// Starts a run, and returns when it no longer depends on this process.
    ///
    /// @param launch the result of [#receive]
    /// @param variables the values of those that it names
    RunStatus start(Launch launch, Map<String, String> variables) throws IOException, InterruptedException;

    /// Starts a new run like one that has ended.
    RunStatus again(String name, Map<String, String> variables) throws IOException, InterruptedException;

    /// Those of some paths that do not exist for a run.
    List<String> missing(String name, List<String> paths) throws IOException, InterruptedException;

    /// All runs, the oldest first.
    List<RunStatus> list() throws IOException, InterruptedException;

    RunStatus status(String name) throws IOException, InterruptedException;

    /// Empty if the run has no console, or has not begun, or has ended.
    Optional<ConsoleAccess> console(String name) throws IOException, InterruptedException;

    /// Returns the output from a position on. If there is none yet, it waits for about a second.
    Piece read(String name, long position) throws IOException, InterruptedException;

    /// Asks a run to end, and does not wait for that.
    void stop(String name) throws IOException, InterruptedException;

    /// Deletes the folder of a run that has ended.
    void remove(String name) throws IOException, InterruptedException;

    @Override
    void close();

    /// A part of the output.
    ///
    /// @param last the run's state, if no output follows
    record Piece(OutputLog.Records records, Optional<RunStatus> last) {}
}
