package dev.hypha.cli;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.graph.GraphCluster;
import dev.hypha.graph.JobStatus;
import dev.hypha.stream.StreamCluster;
import dev.hypha.stream.StreamStatus;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// The `job ls` command: lists the graph jobs and streams of a cluster, and their progress.
@Command(
        name = "ls",
        description = "Lists the graph jobs and streams of a cluster, and their progress.",
        footer = {"", "Exit code 0: listed; 1: no node could be reached; 2: wrong usage."})
final class JobListCommand extends JobCommand {
    @Mixin
    private OutputFormat output = new OutputFormat();

    JobListCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    int run(ClusterRuntime runtime) throws InterruptedException {
        var jobs = JobKinds.ask(() -> GraphCluster.jobs(runtime), () -> StreamCluster.jobs(runtime));
        if (output.isJson()) {
            List<Map<String, Object>> trees = Stream.concat(
                            jobs.graphs().stream().map(JobTree::of),
                            jobs.streams().stream().map(JobStreamTree::of))
                    .toList();
            OutputFormat.print(out(), Map.of("jobs", trees));
            return OK;
        }
        if (jobs.graphs().isEmpty() && jobs.streams().isEmpty()) {
            out().println("there are no graph jobs");
            return OK;
        }
        Table table = new Table("JOB", "STATE", "PROGRESS");
        for (JobStatus job : jobs.graphs()) {
            table.add(job.id(), DisplayText.lower(job.state()), job.line());
        }
        for (StreamStatus job : jobs.streams()) {
            table.add(job.id(), DisplayText.lower(job.state()), job.line());
        }
        table.print(out());
        return OK;
    }
}
