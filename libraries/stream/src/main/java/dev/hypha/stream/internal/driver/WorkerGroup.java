package dev.hypha.stream.internal.driver;

import dev.hypha.stream.internal.worker.Launch;
import dev.hypha.stream.internal.worker.Report;
import dev.hypha.stream.internal.worker.Round;
import java.util.List;
import java.util.Optional;

/// The workers of a job. No method waits for long. Each may throw a `ExecutionFailure`.
public interface WorkerGroup {
    /// Starts workers.
    ///
    /// @return why there are none yet; empty if they were started
    Optional<String> launch(Launch launch) throws InterruptedException;

    /// Orders a round.
    void begin(Round round) throws InterruptedException;

    /// The report of each worker, if all have finished the round.
    Optional<List<Report>> reports() throws InterruptedException;

    /// Why the workers should be launched again, after their state is stored.
    ///
    /// @param mayGrow whether more or better slots are a reason
    default Optional<String> reasonToMove(boolean mayGrow) {
        return Optional.empty();
    }

    /// Ends all workers, if there are any.
    void halt() throws InterruptedException;
}
