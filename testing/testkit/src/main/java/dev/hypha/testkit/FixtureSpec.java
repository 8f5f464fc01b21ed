package dev.hypha.testkit;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/// The cluster that a test needs.
///
/// @param workers the number of workers; a runtime without other nodes has only one, itself
/// @param concurrency how many calls each worker runs at once
/// @param queueLength how many calls wait at each worker
/// @param cancelGrace how long a cancelled call may continue
/// @param labels the labels of each worker, by its index; workers without an entry have none
public record FixtureSpec(
        int workers, int concurrency, int queueLength, Duration cancelGrace, List<Map<String, String>> labels) {
    /// Copies the list.
    public FixtureSpec {
        labels = List.copyOf(labels);
    }

    /// Workers with high limits, which tests normally do not reach.
    ///
    /// @param workers their number
    /// @return the spec
    public static FixtureSpec of(int workers) {
        return new FixtureSpec(workers, 10_000, 100_000, Duration.ofSeconds(2), List.of());
    }

    /// The same spec with a limit for the calls that run at once.
    ///
    /// @param calls the limit
    /// @return the new spec
    public FixtureSpec concurrency(int calls) {
        return new FixtureSpec(workers, calls, queueLength, cancelGrace, labels);
    }

    /// The same spec with a limit for the calls that wait.
    ///
    /// @param calls the limit
    /// @return the new spec
    public FixtureSpec queueLength(int calls) {
        return new FixtureSpec(workers, concurrency, calls, cancelGrace, labels);
    }

    /// The same spec with another grace period.
    ///
    /// @param grace the grace period
    /// @return the new spec
    public FixtureSpec cancelGrace(Duration grace) {
        return new FixtureSpec(workers, concurrency, queueLength, grace, labels);
    }

    /// The same spec with labels on the workers.
    ///
    /// @param perWorker one map for each worker
    /// @return the new spec
    public FixtureSpec labels(List<Map<String, String>> perWorker) {
        return new FixtureSpec(workers, concurrency, queueLength, cancelGrace, perWorker);
    }

    /// The labels of a worker.
    ///
    /// @param index the index of the worker, from 0
    /// @return its labels
    public Map<String, String> labelsOf(int index) {
        return index < labels.size() ? labels.get(index) : Map.of();
    }
}
