package dev.hypha.cli.internal.job;

import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cluster.ClusterRuntime;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// The `job take-over` command: makes the caller the owner of a job.
@Command(
        name = "take-over",
        description = "Makes you the owner of a job, which then runs with your rights. A stream continues from its"
                + " last checkpoint.",
        footer = {
            "",
            "Exit code 0: the job is yours; 1: there is no such job, the policy refuses it, or no node could be"
                    + " reached; 2: wrong usage."
        })
final class JobTakeOverCommand extends JobCommand {
    @Parameters(paramLabel = "JOB", description = "The job's id, or its name.")
    private String job = "";

    JobTakeOverCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected int run(ClusterRuntime runtime) throws InterruptedException {
        JobCommands.Summary taken = find(runtime, job).takeOver();
        out().println(taken.id() + " belongs to " + DisplayText.line(taken.owner()));
        return OK;
    }
}
