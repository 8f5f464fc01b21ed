package dev.hypha.stream.internal.driver;

import dev.hypha.stream.StreamProgress.Phase;
import java.time.Duration;

/// Receives what a [Driver] measures, on its thread.
public interface Measurements {
    /// For a job that exports no metrics.
    Measurements NONE = new Measurements() {};

    /// A round has ended in which the job was allowed to work.
    ///
    /// @param events the number that it has read
    default void round(Duration time, long events) {}

    /// A checkpoint is committed.
    default void checkpoint(Duration time) {}

    /// The workers are lost.
    default void lost() {}

    /// The job is in a phase, perhaps in the same as before.
    default void entered(Phase phase) {}
}
