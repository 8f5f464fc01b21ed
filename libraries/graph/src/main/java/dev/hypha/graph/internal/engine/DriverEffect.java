package dev.hypha.graph.internal.engine;

import dev.hypha.graph.Command;
import dev.hypha.graph.JobProgress;
import dev.hypha.graph.StoredPiece;
import java.util.List;

/// An effect that a [Driver] requests.
public sealed interface DriverEffect {
    /// Start the workers of an execution; answered by `Launched` or `Stuck`.
    record Launch(int execution) implements DriverEffect {}

    /// Send a command to a worker of the current execution.
    record Send(int worker, Command command) implements DriverEffect {}

    /// Request a number for the next checkpoint; answered by `CheckpointReady` or `NoCheckpoint`.
    record PrepareCheckpoint(int execution) implements DriverEffect {}

    /// Begin a checkpoint with the prepared number.
    record BeginCheckpoint(long checkpoint, Barrier barrier) implements DriverEffect {}

    /// Complete a checkpoint; answered by `Committed`, `NotCommitted` or `Unshared`.
    record Commit(int execution, long checkpoint, List<StoredPiece> pieces) implements DriverEffect {}

    /// Write a line to the job's log.
    record Note(String line) implements DriverEffect {}

    /// Write a warning to the job's log, unless it is there already.
    record Warn(String warning) implements DriverEffect {}

    /// Abandon a checkpoint; the job continues without it.
    record Abandon(long checkpoint, String reason) implements DriverEffect {}

    /// End all workers of the current execution.
    record Halt() implements DriverEffect {}

    /// The job has ended.
    record End(JobProgress.Phase phase, String reason) implements DriverEffect {}
}
