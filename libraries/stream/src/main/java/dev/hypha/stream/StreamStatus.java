package dev.hypha.stream;

import dev.hypha.NodeId;
import dev.hypha.jobs.internal.JobState;
import dev.hypha.jobs.internal.JobView;
import dev.hypha.stream.StreamProgress.Phase;
import dev.hypha.stream.internal.cluster.StreamPlan;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A stream job on a cluster, as its master knows it.
///
/// @param id its id
/// @param name its name
/// @param state what it has been asked to do, or how it has ended
/// @param delivery its delivery
/// @param submitted when it was first submitted
/// @param attempt the number of its driver
/// @param driver the node of that driver, once it has reported
/// @param workers the node of each worker
/// @param progress the driver's last report, usually less than a second old
/// @param failure why it has failed, with a code
public record StreamStatus(
        String id,
        String name,
        State state,
        Delivery delivery,
        Instant submitted,
        int attempt,
        Optional<String> driver,
        List<String> workers,
        StreamProgress progress,
        Optional<String> failure) {
    /// The same states as graph jobs have.
    public enum State {
        /// A driver works for the job, or is being started.
        RUNNING,
        /// The job pauses until it is resumed.
        PAUSED,
        /// The job stores its state, and then ends.
        CANCELLING,
        /// All inputs have ended.
        DONE,
        /// The job has failed.
        FAILED,
        /// The job was cancelled.
        CANCELLED;

        /// Whether the job has ended.
        public boolean isEnd() {
            return JobState.valueOf(name()).isEnd();
        }
    }

    static StreamStatus of(JobView job) {
        Optional<StreamPlan.Ending> end = job.end().map(StreamPlan.Ending.class::cast);
        Optional<StreamPlan.News> news = job.news().filter(_ -> end.isEmpty()).map(StreamPlan.News.class::cast);
        return new StreamStatus(
                job.id(),
                job.name(),
                State.valueOf(job.state().name()),
                ((StreamPlan) job.plan().orElseThrow()).delivery(),
                job.submitted(),
                job.attempt(),
                news.map(it -> it.driver().name()),
                news.stream()
                        .flatMap(it -> it.workers().stream())
                        .map(NodeId::name)
                        .toList(),
                end.map(StreamPlan.Ending::progress)
                        .or(() -> news.map(StreamPlan.News::progress))
                        .orElseGet(() -> job.state() == JobState.PAUSED
                                ? StreamProgress.of(
                                        Phase.PAUSED, "The job is paused, and gets a driver when it is resumed.")
                                : StreamProgress.of(Phase.STARTING, "A driver is being started.")),
                end.map(StreamPlan.Ending::failure).filter(text -> !text.isEmpty()));
    }

    /// A summary in one line.
    public String line() {
        return failure.map(reason -> "failed: " + reason).orElseGet(progress::line);
    }

    /// Sentences that say why the job has failed, what limits it, and what holds its windows back.
    public List<String> explanation() {
        return Stream.concat(
                        failure.map(reason -> "The job has failed: " + reason).stream(),
                        progress.explanation().stream())
                .toList();
    }
}
