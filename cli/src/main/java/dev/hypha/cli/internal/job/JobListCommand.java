package dev.hypha.cli.internal.job;

import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.OutputFormat;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cli.internal.support.Table;
import dev.hypha.cluster.ClusterRuntime;
import java.util.List;
import java.util.Map;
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
    protected int run(ClusterRuntime runtime) throws InterruptedException {
        List<JobCommands.Summary> jobs = KindQuestions.askAll(KINDS, kind -> kind.list(runtime)).values().stream()
                .flatMap(List::stream)
                .toList();
        if (output.isJson()) {
            OutputFormat.print(
                    out(),
                    Map.of("jobs", jobs.stream().map(JobCommands.Summary::json).toList()));
        } else if (jobs.isEmpty()) {
            out().println("there are no jobs");
        } else {
            Table table = new Table("JOB", "STATE", "PROGRESS", "OWNER");
            jobs.forEach(job -> table.add(
                    job.id(),
                    DisplayText.lower(job.state()),
                    job.progress(),
                    job.owner().isEmpty() ? "-" : job.owner()));
            table.print(out());
        }
        if (jobs.isEmpty()
                && !KindQuestions.askAll(KINDS, kind -> kind.hasMaster(runtime)).containsValue(true)) {
            err().println("hypha: " + JobFinder.NO_MASTER);
        }
        return OK;
    }
}
