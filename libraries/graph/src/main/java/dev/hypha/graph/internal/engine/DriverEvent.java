package dev.hypha.graph.internal.engine;

import dev.hypha.graph.Report;
import dev.hypha.graph.StoredPiece;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// An event that a [Driver] handles.
public sealed interface DriverEvent {
    /// Workers of an execution are being started.
    ///
    /// @param execution the execution
    /// @param workers the number of workers
    /// @param latest the checkpoint to continue from
    record Launched(int execution, int workers, Optional<Latest> latest) implements DriverEvent {}

    /// A complete checkpoint.
    ///
    /// @param checkpoint the checkpoint's number
    /// @param barrier the state of the job when it was made
    /// @param created when it was complete
    /// @param pieces the stored pieces of the partitions
    record Latest(long checkpoint, Barrier barrier, Instant created, List<StoredPiece> pieces) {}

    /// A worker has reported.
    record Reported(int execution, int worker, Report report) implements DriverEvent {}

    /// A worker, or a connection between two workers, is lost.
    record Lost(int execution, int worker, String reason) implements DriverEvent {}

    /// No execution can be started.
    record Stuck(String reason) implements DriverEvent {}

    /// A checkpoint may be made, with this number.
    record CheckpointReady(int execution, long checkpoint) implements DriverEvent {}

    /// The store returns no number for a checkpoint; the job continues without one.
    record NoCheckpoint(int execution, String reason) implements DriverEvent {}

    /// A checkpoint is complete.
    record Committed(int execution, long checkpoint, Instant created) implements DriverEvent {}

    /// A checkpoint could not be completed; the job continues without it.
    record NotCommitted(int execution, long checkpoint, String reason) implements DriverEvent {}

    /// The driver does not find the pieces that the workers have stored; the job makes no more checkpoints.
    record Unshared(int execution, long checkpoint) implements DriverEvent {}

    /// Stop at the next barrier.
    record Pause() implements DriverEvent {}

    /// Continue.
    record Resume() implements DriverEvent {}

    /// End at the next barrier, or earlier if the job has not reached one.
    record Cancel() implements DriverEvent {}
}
