package dev.hypha.graph.internal.engine;

import dev.hypha.graph.JobProgress;
import java.util.List;

/// Receives the progress of a job, on the thread of its `DriverLoop`; must return soon.
@FunctionalInterface
public interface JobListener {
    /// Called when the job's progress has changed.
    void progress(JobProgress progress);

    /// Called with each decision of the driver, before its effects are performed.
    default void decided(JobProgress progress, List<DriverEffect> effects) {}

    /// Adds a line to the job's log. Called on any thread.
    default void note(String line) {}
}
