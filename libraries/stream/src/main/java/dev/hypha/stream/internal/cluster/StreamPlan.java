package dev.hypha.stream.internal.cluster;

import dev.hypha.NodeId;
import dev.hypha.jobs.internal.JobEnding;
import dev.hypha.jobs.internal.JobNews;
import dev.hypha.jobs.internal.JobPath;
import dev.hypha.jobs.internal.JobPlan;
import dev.hypha.jobs.internal.JobState;
import dev.hypha.jobs.internal.StoreSettings;
import dev.hypha.stream.Delivery;
import dev.hypha.stream.StreamException;
import dev.hypha.stream.StreamPreview;
import dev.hypha.stream.StreamProgress;
import dev.hypha.text.Options;
import dev.hypha.text.YamlValues;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// A stream job, as the master keeps it.
///
/// @param spec the job as JSON
/// @param submission identifies the submission
public record StreamPlan(
        String name, String spec, String submission, Delivery delivery, Staffing staffing, StoreSettings checkpoints)
        implements JobPlan {
    /// What a node has found out about a job before it is submitted.
    public record Checked(StreamPreview preview, StoreSettings store) {}

    /// A driver's report.
    public record News(NodeId driver, List<NodeId> workers, StreamProgress progress, boolean hasProgressed)
            implements JobNews {}

    /// How a job has ended.
    public record Ending(JobState how, String failure, StreamProgress progress) implements JobEnding {}

    @Override
    public boolean isEndless() {
        return true;
    }

    @Override
    public boolean isSameWork(JobPlan other) {
        return other instanceof StreamPlan it && work().equals(it.work());
    }

    private Map<String, Object> work() {
        Map<String, Object> work = new HashMap<>(sections());
        work.keySet().removeIf(key -> Set.of("execution", "resume").contains(Options.bare(key)));
        return work;
    }

    /// Reads the job as its workers do.
    private Map<String, Object> sections() {
        return YamlValues.read(spec, "the job", spec.length(), _ -> {}).orElse(Map.of());
    }

    @Override
    public List<JobPath> paths() {
        return Stream.concat(SpecPaths.of(sections()).stream(), checkpoints.paths().stream())
                .distinct()
                .toList();
    }

    @Override
    public boolean makesCalls() {
        return true;
    }

    @Override
    public StreamPlan withoutOptions() {
        return new StreamPlan(name, "{}", submission, delivery, staffing, StoreSettings.IN_MEMORY);
    }

    @Override
    public String scope(String job) {
        return "stream/" + name;
    }

    @Override
    public Ending ended(JobState how, String reason) {
        boolean hasFailed = how == JobState.FAILED;
        return new Ending(
                how,
                hasFailed
                        ? StreamException.of(reason, StreamException.Kind.FAILED)
                                .getMessage()
                        : "",
                StreamProgress.of(
                        hasFailed ? StreamProgress.Phase.FAILED : StreamProgress.Phase.STOPPED,
                        "If the job is resumed, it continues from its last checkpoint."));
    }
}
