package dev.hypha.cli;

import dev.hypha.DistributedRuntime;
import dev.hypha.graph.GraphCluster;
import dev.hypha.graph.GraphException;
import dev.hypha.graph.JobStatus;
import dev.hypha.graph.SubmittedJob;
import dev.hypha.graph.internal.cluster.GraphMaster;
import dev.hypha.stream.StreamCluster;
import dev.hypha.stream.StreamException;
import dev.hypha.stream.StreamStatus;
import dev.hypha.stream.SubmittedStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The graph job or the stream that a user means by an id or a name.
sealed interface JobTarget {
    /// How long a command about a graph job waits to learn whether a stream has the same name.
    Duration NAMESAKE_PATIENCE = Duration.ofSeconds(2);

    record OfGraph(SubmittedJob job) implements JobTarget {}

    record OfStream(SubmittedStream job) implements JobTarget {}

    /// Finds a job. Among jobs with one name it takes the one that has not ended, or else the latest.
    static JobTarget find(DistributedRuntime runtime, String job) throws InterruptedException {
        try (var asked = new JobKinds.Pending<>(() -> StreamCluster.jobs(runtime))) {
            List<JobStatus> graphs;
            try {
                graphs = GraphCluster.jobs(runtime).stream()
                        .filter(each -> each.id().equals(job) || each.name().equals(job))
                        .toList();
            } catch (GraphException e) {
                Optional<List<StreamStatus>> streams = asked.answer();
                if (streams.isEmpty()
                        || (!JobKinds.isUnavailable(e)
                                && named(streams.get(), job).isEmpty())) {
                    throw e;
                }
                return stream(runtime, job);
            }
            if (graphs.stream().noneMatch(each -> each.id().equals(job))) {
                List<StreamStatus> streams =
                        graphs.isEmpty() ? asked.answer().orElse(List.of()) : asked.answerWithin(NAMESAKE_PATIENCE);
                if (named(streams, job).filter(it -> isMeant(it, graphs)).isPresent()) {
                    return stream(runtime, job);
                }
                if (graphs.isEmpty() && !streams.isEmpty() && !expectsGraphMaster(runtime)) {
                    throw missing(job);
                }
            }
        }
        return new OfGraph(GraphCluster.find(runtime, job)); // waits for a master that is being replaced
    }

    private static Optional<StreamStatus> named(List<StreamStatus> streams, String job) {
        return streams.stream()
                .filter(each -> each.id().equals(job) || each.name().equals(job))
                .findAny();
    }

    private static boolean isMeant(StreamStatus stream, List<JobStatus> namesakes) {
        List<String> going = namesakes.stream()
                .filter(each -> !each.state().isEnd())
                .map(JobStatus::id)
                .toList();
        if (stream.state().isEnd()) {
            return going.isEmpty()
                    && namesakes.stream().allMatch(each -> each.submitted().isBefore(stream.submitted()));
        }
        if (!going.isEmpty()) {
            throw new StreamException(
                    StreamException.Kind.REQUEST,
                    "several jobs are called '" + stream.name() + "': the stream " + stream.id() + " and "
                            + String.join(", ", going) + "; name one by its id");
        }
        return true;
    }

    private static boolean expectsGraphMaster(DistributedRuntime runtime) throws InterruptedException {
        var view = new GraphMaster(runtime, GraphCluster.PATIENCE).look();
        return view.leader().isPresent() || view.attended().isPresent();
    }

    private static JobTarget stream(DistributedRuntime runtime, String job) throws InterruptedException {
        return new OfStream(StreamCluster.find(runtime, job).orElseThrow(() -> missing(job)));
    }

    private static StreamException missing(String job) {
        return new StreamException(
                StreamException.Kind.REQUEST, "there is no job '" + job + "'; 'hypha job ls' lists the jobs");
    }
}
