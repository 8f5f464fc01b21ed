package dev.hypha.graph.console;

import dev.hypha.graph.JobEnd;
import dev.hypha.graph.JobProgress;
import dev.hypha.graph.JobResult;
import dev.hypha.graph.JobStatus;
import dev.hypha.graph.OwnedJob;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// A job in the API. The fields mean the same as in `hypha job status -o json`.
///
/// @param attempt the number of its driver
record JobRow(
        String id,
        String name,
        JobStatus.State state,
        Instant submitted,
        int attempt,
        Optional<String> driver,
        List<String> workers,
        JobPosition progress,
        Optional<JobTotals> result,
        Optional<String> failure,
        Optional<String> owner) {
    /// @param aggregated null for a value that is not finite, which JSON cannot express
    /// @param checkpointed the superstep of the last checkpoint
    record JobPosition(
            JobProgress.Phase phase,
            long superstep,
            long active,
            long messages,
            List<Optional<Double>> aggregated,
            Optional<Long> checkpointed,
            Optional<Duration> checkpointAgeSeconds,
            Optional<Duration> restSeconds,
            int recoveries) {}

    record JobTotals(
            long supersteps,
            long vertices,
            long edges,
            long topologyBytes,
            long bytesSent,
            int recoveries,
            int checkpoints) {}

    static JobRow of(OwnedJob owned) {
        JobStatus job = owned.status();
        JobStatus.News news = job.news();
        return new JobRow(
                job.id(),
                job.name(),
                job.state(),
                job.submitted(),
                news.attempt(),
                Optional.of(news.driver()).filter(it -> !it.isEmpty()),
                news.nodes(),
                progress(job),
                job.end()
                        .flatMap(JobEnd::result)
                        .map(it -> new JobTotals(
                                it.supersteps(),
                                it.vertices(),
                                it.edges(),
                                it.topologyBytes(),
                                it.bytesSent(),
                                it.recoveries(),
                                it.checkpoints())),
                job.end().map(JobEnd::failure).filter(it -> !it.isEmpty()),
                Optional.of(owned.owner()).filter(it -> !it.isEmpty()));
    }

    /// The result overrides the driver's last report, which may be from before the last superstep.
    static JobPosition progress(JobStatus job) {
        JobProgress last = job.news().progress();
        JobStatus.Timing timing =
                job.state().isEnd() ? JobStatus.Timing.UNKNOWN : job.news().timing();
        Optional<JobResult> result = job.end().flatMap(JobEnd::result);
        return new JobPosition(
                job.state().isEnd() ? JobProgress.Phase.valueOf(job.state().name()) : last.phase(),
                result.map(JobResult::supersteps).orElse(last.superstep()),
                last.active(),
                last.messages(),
                result.map(JobResult::aggregated).orElse(last.aggregated()).stream()
                        .map(each -> Optional.of(each).filter(Double::isFinite))
                        .toList(),
                Optional.of(last.checkpointed()).filter(it -> it >= 0),
                timing.checkpointAge(),
                timing.rest(),
                result.map(JobResult::recoveries).orElse(last.recoveries()));
    }
}
