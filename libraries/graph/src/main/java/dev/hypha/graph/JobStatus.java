package dev.hypha.graph;

import dev.hypha.graph.internal.Failures;
import dev.hypha.graph.internal.cluster.ProgressReports;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// The master's knowledge of a job.
///
/// @param id the job's unique id; its checkpoints and channels carry it
/// @param name the name that the job's owner gave it
/// @param state the job's state
/// @param submitted when it was submitted, by the clock of the master's node
/// @param news the job's latest progress
/// @param end the job's outcome, once it has ended
public record JobStatus(String id, String name, State state, Instant submitted, News news, Optional<JobEnd> end) {
    /// The state of a job.
    public enum State {
        /// A driver runs the job, or will soon.
        RUNNING,
        /// The job waits to be resumed.
        PAUSED,
        /// The job was cancelled, and ends at the next barrier.
        CANCELLING,
        /// The job ended with results.
        DONE,
        /// The job ended without results.
        FAILED,
        /// The job was cancelled and has ended.
        CANCELLED;

        /// Whether the job has ended.
        ///
        /// @return true if nothing more happens to the job unless it is resumed
        public boolean isEnd() {
            return this == DONE || this == FAILED || this == CANCELLED;
        }
    }

    /// The latest report from a job's driver.
    ///
    /// @param attempt the number of the driver, from 1
    /// @param driver the name of the driver's node; empty if there has been no report yet
    /// @param progress the job's progress
    /// @param timing measured and estimated times
    /// @param nodes the node of each worker
    public record News(int attempt, String driver, JobProgress progress, Timing timing, List<String> nodes) {
        /// Copies the list.
        public News {
            nodes = List.copyOf(nodes);
        }
    }

    /// Measured and estimated times of a job.
    ///
    /// @param checkpointAge the time since the last checkpoint was complete, if there is one
    /// @param rest the estimated time until the job ends, if it can be estimated
    public record Timing(Optional<Duration> checkpointAge, Optional<Duration> rest) {
        /// Nothing is known.
        public static final Timing UNKNOWN = new Timing(Optional.empty(), Optional.empty());
    }

    /// Describes the job's progress in one line.
    ///
    /// @return such as `superstep: superstep 7 of 20, 155 active, ..., checkpoint 3 s ago, 12 s to go`
    public String line() {
        if (state.isEnd()) {
            return state.name().toLowerCase(Locale.ROOT)
                    + end.filter(it -> !it.failure().isEmpty())
                            .map(it -> ": " + it.failure())
                            .orElse("");
        }
        if (news.driver().isEmpty()) {
            return state == State.PAUSED ? "paused: no driver" : "init: a driver is being started";
        }
        return ProgressReports.line(news.progress(), news.timing());
    }

    /// The result of a job that has ended.
    ///
    /// @return its statistics
    /// @throws GraphException if it has failed, was cancelled or has not ended
    public JobResult resultOrThrow() {
        JobEnd ended = end.orElseThrow(
                () -> new GraphException(GraphException.Kind.FAILED, "the job '" + name + "' left no result"));
        return ended.result().orElseThrow(() -> Failures.of(ended.failure()));
    }
}
