package dev.hypha.cli.internal.job;

import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.graph.JobStatus;
import dev.hypha.graph.JobWish;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// The commands `job pause`, `job resume` and `job cancel`. They print the new state of the job.
@Command(
        footer = {
            "",
            "Exit code 0: the job received the request; 1: there is no such job, it has already ended, a stream"
                    + " failed before it came to rest, or no node could be reached; 2: wrong usage."
        })
sealed class JobControlCommand extends JobCommand permits JobResumeCommand {
    private final JobWish wish;

    @Parameters(paramLabel = "JOB", description = "The job's id, or its name.")
    private String job = "";

    /// Describes the command, for its help.
    static String description(JobWish wish) {
        return switch (wish) {
            case PAUSE ->
                "Pauses a job at its next barrier, after a checkpoint if it makes any, until it is resumed."
                        + " For a stream, this waits until its state is stored and its results are published.";
            case RESUME -> "Resumes a paused job, or restarts a job that failed or was cancelled.";
            case CANCEL ->
                "Ends a graph job at its next barrier, without results. A stream first stores its state and"
                        + " publishes its results, and this waits for that.";
        };
    }

    JobControlCommand(Surroundings surroundings, JobWish wish) {
        super(surroundings);
        this.wish = wish;
    }

    @Override
    protected final int run(ClusterRuntime runtime) throws InterruptedException {
        JobCommands.Outcome outcome = find(runtime, job).control(wish, changes(), jobOutput());
        JobCommands.Summary found = outcome.job();
        if (outcome.isTooLate()) {
            err().println("hypha: the job " + found.id() + " has ended already: " + DisplayText.line(found.progress())
                    + (found.state() == JobStatus.State.DONE ? "; submit it again" : "; resume it")
                    + " to have it run again");
            return NOT_WELL;
        }
        out().println(found.id() + " " + DisplayText.lower(found.state()));
        return OK;
    }

    ResumeOptions changes() {
        return new ResumeOptions();
    }
}
