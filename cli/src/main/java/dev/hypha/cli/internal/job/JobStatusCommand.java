package dev.hypha.cli.internal.job;

import dev.hypha.cli.internal.support.OutputFormat;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.graph.JobStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// The `job status` command: shows the progress of one job, and its workers.
@Command(
        name = "status",
        description = "Shows the progress of a job, and the nodes that run its workers.",
        footer = {
            "",
            "Exit code 0: the job has succeeded or not ended; 1: it failed or was cancelled, or there is no such job;"
                    + " 2: wrong usage."
        })
final class JobStatusCommand extends JobCommand {
    @Mixin
    private OutputFormat output = new OutputFormat();

    @Parameters(paramLabel = "JOB", description = "The job's id, or its name.")
    private String job = "";

    JobStatusCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected int run(ClusterRuntime runtime) throws InterruptedException {
        JobCommands.Job found = find(runtime, job);
        JobCommands.Summary shown;
        if (output.isJson()) {
            shown = found.summary();
            OutputFormat.print(out(), shown.json());
        } else {
            shown = found.printStatus(jobOutput());
        }
        return shown.state().isEnd() && shown.state() != JobStatus.State.DONE ? NOT_WELL : OK;
    }
}
