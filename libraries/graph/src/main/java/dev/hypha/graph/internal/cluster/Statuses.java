package dev.hypha.graph.internal.cluster;

import dev.hypha.NodeId;
import dev.hypha.graph.JobStatus;
import dev.hypha.graph.WorkerStatus;
import dev.hypha.jobs.internal.JobState;
import dev.hypha.jobs.internal.JobView;
import dev.hypha.jobs.internal.NodeSlots;
import java.util.List;
import java.util.Optional;

/// Converts what a master knows of jobs and nodes to what users of graph jobs see, and back.
public final class Statuses {
    private Statuses() {}

    /// The status of a job, as users see it.
    public static JobStatus status(JobView job) {
        return new JobStatus(
                job.id(),
                job.name(),
                JobStatus.State.valueOf(job.state().name()),
                job.submitted(),
                job.news().map(GraphNews::of).orElseGet(() -> GraphNews.none(job.attempt())),
                job.end().map(GraphEnding::of));
    }

    static JobView view(JobStatus status, List<String> owner) {
        return new JobView(
                status.id(),
                status.name(),
                JobState.valueOf(status.state().name()),
                status.submitted(),
                status.news().attempt(),
                GraphNews.known(status.news()),
                status.end().map(GraphEnding::new),
                Optional.empty(),
                owner);
    }

    /// The status of a node, as users see it.
    public static WorkerStatus status(NodeSlots node) {
        return new WorkerStatus(node.node().name(), node.size(), node.used(), node.jobs());
    }

    static NodeSlots slots(WorkerStatus status) {
        return new NodeSlots(new NodeId(status.node()), status.slots(), status.used(), status.jobs());
    }
}
