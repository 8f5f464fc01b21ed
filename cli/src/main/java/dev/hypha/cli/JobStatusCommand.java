package dev.hypha.cli;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.graph.JobResult;
import dev.hypha.graph.JobStatus;
import dev.hypha.graph.SubmittedJob;
import dev.hypha.stream.StreamStatus;
import dev.hypha.stream.SubmittedStream;
import java.util.Locale;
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
    int run(ClusterRuntime runtime) throws InterruptedException {
        return switch (JobTarget.find(runtime, job)) {
            case JobTarget.OfGraph(SubmittedJob graph) -> show(graph);
            case JobTarget.OfStream(SubmittedStream stream) -> show(stream.status());
        };
    }

    private int show(StreamStatus status) {
        if (output.isJson()) {
            OutputFormat.print(out(), JobStreamTree.of(status));
        } else {
            line("job", status.id());
            line("state", DisplayText.lower(status.state()));
            line("progress", JobStreamText.line(status));
            line("submitted", status.submitted().toString());
            line(
                    "driver",
                    status.attempt()
                            + status.driver().map(node -> " on " + node).orElse(""));
            line("workers", String.join(", ", status.workers()));
            line("delivery", status.delivery().word());
            JobStreamText.printSteps(out(), status.progress().steps());
        }
        return status.state().isEnd() && status.state() != StreamStatus.State.DONE ? NOT_WELL : OK;
    }

    private int show(SubmittedJob found) throws InterruptedException {
        JobStatus status = found.status();
        if (output.isJson()) {
            OutputFormat.print(out(), JobTree.of(status));
        } else {
            print(status);
            if (!status.state().isEnd()) {
                found.waitsFor().ifPresent(it -> line("waiting", it));
            }
        }
        return status.state() == JobStatus.State.FAILED || status.state() == JobStatus.State.CANCELLED ? NOT_WELL : OK;
    }

    private void print(JobStatus status) {
        line("job", status.id());
        line("state", status.state().name().toLowerCase(Locale.ROOT));
        line("progress", status.line());
        line("submitted", status.submitted().toString());
        JobStatus.News news = status.news();
        line("driver", news.attempt() + (news.driver().isEmpty() ? "" : " on " + news.driver()));
        line("workers", String.join(", ", news.nodes()));
        status.end().flatMap(it -> it.result()).ifPresent(it -> line("result", text(it)));
    }

    private void line(String what, String value) {
        out().println(String.format(Locale.ROOT, "%-10s %s", what, value).stripTrailing());
    }

    /// Describes the outcome of a job.
    static String text(JobResult result) {
        return String.format(
                Locale.ROOT,
                "done after %d supersteps: %d vertices, %d edges of %.1f bytes, %d recoveries, %d checkpoints",
                result.supersteps(),
                result.vertices(),
                result.edges(),
                result.bytesPerEdge(),
                result.recoveries(),
                result.checkpoints());
    }
}
