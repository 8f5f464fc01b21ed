package dev.hypha.cli;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.graph.JobStatus;
import dev.hypha.graph.JobWish;
import dev.hypha.graph.SubmittedJob;
import dev.hypha.stream.StreamException;
import dev.hypha.stream.StreamProgress;
import dev.hypha.stream.StreamStatus;
import dev.hypha.stream.SubmittedStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// The commands `job pause`, `job resume` and `job cancel`. They print the new state of the job.
@Command(
        footer = {
            "",
            "Exit code 0: the job received the request; 1: there is no such job, it has already ended, a stream"
                    + " failed before it came to rest, or no node could be reached; 2: wrong usage."
        })
sealed class JobWishCommand extends JobCommand permits JobResumeCommand {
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

    JobWishCommand(Surroundings surroundings, JobWish wish) {
        super(surroundings);
        this.wish = wish;
    }

    @Override
    final int run(ClusterRuntime runtime) throws InterruptedException {
        return switch (JobTarget.find(runtime, job)) {
            case JobTarget.OfGraph(SubmittedJob graph) -> {
                JobStatus status = request(graph);
                yield wish.isTooLateFor(status.state())
                        ? tooLate(status.id(), status.state(), status.line())
                        : report(status.id(), status.state());
            }
            case JobTarget.OfStream(SubmittedStream stream) -> change(stream);
        };
    }

    JobStatus request(SubmittedJob graph) throws InterruptedException {
        return graph.request(wish);
    }

    StreamStatus request(SubmittedStream stream) throws InterruptedException {
        return switch (wish) {
            case PAUSE -> stream.pause();
            case RESUME -> stream.resume();
            case CANCEL -> stream.cancel();
        };
    }

    private int change(SubmittedStream stream) throws InterruptedException {
        StreamStatus status = stream.status();
        if (wish.isTooLateFor(state(status))) {
            return tooLate(status.id(), state(status), JobStreamText.line(status));
        }
        status = request(stream);
        if (wish != JobWish.RESUME) {
            status = JobStreamText.follow(err(), stream, JobWishCommand::isSettled);
        }
        if (status.failure().isPresent()) {
            throw StreamException.of(status.failure().get(), StreamException.Kind.FAILED);
        }
        return report(status.id(), state(status));
    }

    /// Whether a stream has paused, or someone else has resumed it.
    private static boolean isSettled(StreamStatus status) {
        return status.state() == StreamStatus.State.RUNNING
                || (status.state() == StreamStatus.State.PAUSED
                        && status.progress().phase() == StreamProgress.Phase.PAUSED);
    }

    private static JobStatus.State state(StreamStatus status) {
        return JobStatus.State.valueOf(status.state().name());
    }

    private int tooLate(String id, JobStatus.State state, String line) {
        err().println("hypha: the job " + id + " has ended already: " + line
                + (state == JobStatus.State.DONE ? "; submit it again" : "; resume it")
                + " to have it run again");
        return NOT_WELL;
    }

    private int report(String id, JobStatus.State state) {
        out().println(id + " " + DisplayText.lower(state));
        return OK;
    }
}
